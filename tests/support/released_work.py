"""What a browser stored with each release. See docs/maintaining/compatibility.md."""

import json

from building import ROOT

FOLDER = ROOT / "tests/compat/saved_work"
DUMPS = {
    path.stem.removeprefix("storage-"): json.loads(path.read_bytes())
    for path in sorted(FOLDER.glob("storage-*.json"))
}
# Two browsers' sittings of one mock interview, whose first attempts had no id: each
# alone, blended by an import, and then with the displaced version restored.
SITTINGS = json.loads((FOLDER / "sittings-ad113a06.json").read_bytes())


def sheets_of(record, rows, page="design-auction"):
    """Return the operations on each attempt's sheet, by the attempt's notes."""
    attempts = [record, *record.get("earlier", [])]
    sheets = {
        each.get("notes", ""): sorted(
            row["operation"]
            for row in rows.values()
            if row["sheet"] == "/".join(filter(None, [page, each.get("attempt")]))
        )
        for each in attempts
    }
    assert len(sheets) == len(attempts), "an attempt is there twice"
    return sheets
