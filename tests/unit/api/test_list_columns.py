"""The SQL types of a JSON list's columns, by which it is filtered and ordered."""

import pytest

from api.catalogue.lists import columns_of
from api.schemas.answers import SUBJECTS
from api.schemas.shapes import SPAN, TEXT, list_of, record


def test_a_description_does_not_decide_the_type(monkeypatch: pytest.MonkeyPatch) -> None:
    row = record(
        wait=SPAN | {"description": "How long."}, note=TEXT | {"description": SPAN["description"]}
    )
    monkeypatch.setitem(SUBJECTS, "Test", {"waits": list_of(row)})
    assert columns_of("waits") == {"wait": "interval", "note": "text"}
