"""The parts of a script, joined into one: nothing is lost, and nothing is guessed."""

import pytest
from sphinx.cmd.build import build_main

from locks_and_quorums.browser.modules import join, page_script


@pytest.fixture
def write(tmp_path):
    """Write modules into a folder; return the path of the first."""

    def write_all(**modules):
        for name, text in modules.items():
            (tmp_path / f"{name}.js").write_text(text, "utf-8")
        return tmp_path / f"{next(iter(modules))}.js"

    return write_all


def test_a_module_comes_after_what_it_imports_and_each_comes_once(write):
    entry = write(
        main=(
            'import { one } from "./one.js";\n'
            'import { two } from "./two.js";\n'
            "one(two);\n"
        ),
        two='import { one } from "./one.js";\nexport const two = one;\n',
        one="// Says one.\nexport function one() {}\n\n",
    )

    assert join(entry) == "function one() {}\nconst two = one;\none(two);\n"


def test_another_package_exposes_only_the_names_imported_from_it(tmp_path, write):
    for package in ("quiz", "shared"):
        (tmp_path / package).mkdir()
    modules = {
        "quiz/main": 'import { one } from "../shared/one.js";\nconst x = one;\n',
        "shared/one": "const x = 1;\nexport const one = x;\n",
    }

    assert join(write(**modules)) == (
        "const { one } = (() => {\nconst x = 1;\nconst one = x;\n"
        "return { one };\n})();\nconst x = one;\n"
    )


@pytest.mark.parametrize("folder", ["./", "../shared/"])
def test_an_import_that_prettier_wrapped_is_read_like_one_line(tmp_path, write, folder):
    for package in ("quiz", "shared"):
        (tmp_path / package).mkdir()
    part = {f"quiz/{folder}part": "export const one = 1;\nexport const two = 2;\n"}

    def joined(names):
        main = f'import {{{names}}} from "{folder}part.js";\none(two);\n'
        return join(write(**{"quiz/main": main}, **part))

    assert joined("\n  one,\n  two,\n") == joined(" one, two ")
    with pytest.raises(ValueError, match="does not export three"):
        joined("\n  one,\n  three,\n")


def test_the_names_of_a_pages_script_stay_its_own(write):
    script = page_script(write(main="const one = 1;\n"))

    assert script.startswith("// Generated from the parts in scripts/")
    assert script.endswith("(() => {\nconst one = 1;\n})();\n")


@pytest.mark.parametrize(
    ("modules", "message"),
    [
        (
            {"main": 'import { one } from "./one.js";\n'},
            "main.js: there is no one.js beside it; mend the import",
        ),
        (
            {"main": 'import { one } from "./two.js";\n', "two": "const one = 1;\n"},
            "main.js: two.js does not export one; mend the import",
        ),
        (
            {
                "main": 'import { one } from "./two.js";\nconst x = 1;\n',
                "two": "export const one = 1;\nlet x = 2;\n",
            },
            "main.js: two.js has a x too; rename one of them",
        ),
        (
            {
                "main": 'import { two } from "./two.js";\nexport const one = 1;\n',
                "two": 'import { one } from "./main.js";\nexport const two = 1;\n',
            },
            "import each other; move what both need",
        ),
        (
            {"main": "export default 3;\n"},
            "main.js: `export default 3;` is no form that join knows",
        ),
        (
            {"main": 'import three from "three";\n'},
            'main.js: `import three from "three";` is no form that join knows',
        ),
    ],
)
def test_what_cannot_be_joined_is_told(write, modules, message):
    with pytest.raises(ValueError, match=r"mend|rename|move|form") as caught:
        join(write(**modules))

    assert message in str(caught.value)


@pytest.mark.slow
def test_every_build_bundles_the_scripts_outside_the_sources(tmp_path):
    source, site = tmp_path / "source", tmp_path / "site"
    for folder in ("scripts", "static"):
        (source / folder).mkdir(parents=True)
    (source / "static/demo.css").write_text("p { color: red }")
    (source / "scripts/demo.js").write_text(
        'import { word } from "./word.js";\nalert(word);\n'
    )
    (source / "index.rst").write_text("Demo\n====\n")
    (source / "conf.py").write_text(
        "from locks_and_quorums.browser.page import add_assets\n"
        "def setup(app):\n"
        "    add_assets(app, static=app.srcdir / 'static', mark='Demo',\n"
        "               style='demo.css', script='demo.js')\n"
    )

    for word in ("first", "second"):
        (source / "scripts/word.js").write_text(f'export const word = "{word}";\n')
        sources = set(source.rglob("*"))
        assert build_main(["-q", str(source), str(site)]) == 0
        assert word in (site / "_static/demo.js").read_text()
        assert set(source.rglob("*")) == sources
    assert "_static/demo.js?v=" in (site / "index.html").read_text()


@pytest.mark.parametrize(
    "line",
    ["", "  ", "// text", 'import { one } from "./one.js";', "export const two = 2;"],
)
@pytest.mark.parametrize(
    "before",
    [
        "const text = `",
        "const text = `${[1].map((n) => { return `${n}`; })}",
        "const text = `${`\\`",
        "f('`', \"`\", /[`/]/, 1 / 2); /* ` */ const text = 3 / 4 + `",
    ],
)
def test_a_template_literal_that_would_be_altered_is_rejected(write, before, line):
    ending = "`}`" if before.endswith("\\`") else "`"
    main = f"// It's a `.\n{before}\n{line}\nlast{ending};\n"

    with pytest.raises(ValueError, match=r"main\.js:3: .* template literal"):
        join(write(main=main, one="export const one = 1;\n"))


def test_code_around_and_inside_a_template_literal_still_loses_its_comments(write):
    code = "const text = `a\n  b ${f(/`/,\nGONE1)}\n`;\nGONEconst tick = '`';\nGONE"

    assert join(write(main=code.replace("GONE", "\n// `\n"))) == code.replace(
        "GONE", ""
    )
