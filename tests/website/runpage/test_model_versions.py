"""A model's version changes with any of its cells, and stays with its edit."""

import pytest
from live_ports import run_script
from releases.records import read_code

from locks_and_quorums.layout import PACKAGE
from locks_and_quorums.website.runpage.models import (
    UNVERSIONED,
    fingerprint,
    model_version,
    released_fingerprints,
)

pytestmark = [pytest.mark.slow, pytest.mark.portable]

OLD = {"page": "p", "book": "0", "mine": "old", "older": []}
NEW = OLD | {"mine": "new", "model": "abc"}


def test_only_a_model_that_is_as_released_has_the_releases_version():
    for page, expected in released_fingerprints().items():
        if page == "template-chapter":  # which a release doesn't record
            continue
        model = read_code("models")[page][UNVERSIONED]
        assert fingerprint(model) == expected
        changed = [
            [*model[:at], f"{cell}\nx = 1", *model[at + 1 :]]
            for at, cell in enumerate(model)
        ]
        changed += [model[1:], model[::-1], [*model, "x = 1"]]

        assert model_version(model) == UNVERSIONED
        assert len({UNVERSIONED, *map(model_version, changed)}) == len(changed) + 1


@pytest.mark.parametrize(("winner", "loser"), [(OLD, NEW), (NEW, OLD)])
def test_an_import_keeps_each_edit_with_its_own_version(winner, loser):
    driver = 'console.log(JSON.stringify(mergeRecords("code", ...input)));'
    script = PACKAGE / "quiz/scripts/study/merge.js"
    (merged,) = run_script(script, driver, [loser | {"at": 1}, winner | {"at": 2}])

    older = {key: loser[key] for key in loser.keys() - {"page", "older"}}
    assert merged == {"record": winner | {"at": 2, "older": [older]}}
