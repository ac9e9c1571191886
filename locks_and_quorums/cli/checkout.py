"""Notice that an installed command runs in a checkout whose course has changed."""

from pathlib import Path

from locks_and_quorums.layout import PACKAGE, SOURCE, package_files, source_files

# Repeating the install command may do nothing: pip skips a git URL or a wheel whose
# version is installed, and uvx builds again only for a new commit.
NOTICE = (
    "This command uses its installed copy of the course, but {file} is different in "
    "{root}. To use or hand out that version, run `pip install .` or "
    "`pipx install --force .` there, or commit it if you use uvx. Then repeat this "
    "command."
)


def stale_installation() -> str:
    """Return a notice if the current folder is in such a checkout."""
    here = Path.cwd()
    root = next(filter(_is_checkout, [here, *here.parents]), None)
    if root is None or SOURCE.parent != PACKAGE:  # it isn't an installation
        return ""
    for base, files in (
        (SOURCE, source_files(SOURCE)),
        (PACKAGE.parent, package_files()),
    ):
        for installed in files:
            file = installed.relative_to(base)
            if _text(root / file) != _text(installed):
                return NOTICE.format(file=file.as_posix(), root=root)
    from locks_and_quorums.publishing.listing import files_in, read_toc

    # A glob can list a new page without a change to any installed file.
    added = {*files_in(read_toc(root))} - {*files_in(read_toc(SOURCE))}
    pages = sorted(page for _, page in added if page.startswith("book/"))
    return NOTICE.format(file=pages[0], root=root) if pages else ""


def _is_checkout(folder: Path) -> bool:
    marks = "_toc.yml", f"{PACKAGE.name}/layout.py"
    return all(_text(folder / name) is not None for name in marks)


def _text(path: Path) -> bytes | None:
    """Git may check a file out with other line endings than a wheel has."""
    try:
        return path.read_bytes().replace(b"\r\n", b"\n")
    except OSError:
        return None
