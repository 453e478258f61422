"""A report whose status says that it was unfounded does not count as a crime."""

from pathlib import Path

import psycopg
import pytest

from ops.loading.crimes import loading
from ops.loading.crimes.summary import Summary
from tests.support.postgres import Primary
from tests.support.queries import scalar
from tests.support.small_city import SOUTH, WEST, build

MAP = "id=id,time=time,lon=lon,lat=lat,category=kind"
STORED = "select array_agg(core.publishers_id(source_id) order by source_id) from core.crime_data"


class Town:
    """A city into which a test imports one file after another."""

    def __init__(self, db: psycopg.Connection, conninfo: str, folder: Path) -> None:
        self.db, self.conninfo, self.path = db, conninfo, folder / "crimes.csv"

    def load(self, *lines: str, heading: str = "status") -> Summary:
        self.path.write_text("\n".join([f"id,time,lon,lat,kind,{heading}", *lines]))
        request = loading.Request("Small", mapping=MAP, source="police.example")
        return loading.load(self.conninfo, self.path, request, refreshes_risk=False)

    def stored(self) -> list[str]:
        return list(scalar(self.db, STORED))


@pytest.fixture
def town(db: psycopg.Connection, primary: Primary, tmp_path: Path) -> Town:
    db.autocommit = True
    build(db)
    return Town(db, primary.conninfo(db.info.dbname), tmp_path)


def row(number: int, status: str, kind: str = "Robbery") -> str:
    place = f"{WEST + number / 1234:.6f},{SOUTH + number / 2345:.6f}"
    return f"{number},2017-03-1{number} 2{number % 4}:1{number},{place},{kind},{status}"


@pytest.mark.parametrize(
    ("heading", "closed", "unfounded"),
    [
        ("Case Disposition", "Closed", "UNFOUNDED"),
        ("CaseDisposition", "Closed", "UNFOUNDED"),
        ("FINAL_DISPO", "Closed", "UNFOUNDED"),
        ("isUnfounded", "N", "Y"),
        ("situação", "Arquivado", "Infundada"),
    ],
)
def test_they_are_left_out_and_counted(
    town: Town, heading: str, closed: str, unfounded: str
) -> None:
    lines = [row(1, closed), row(2, unfounded), row(3, unfounded), row(4, "", "Muerte natural")]
    summary = town.load(*lines, heading=heading)
    assert town.stored() == ["1"]
    assert (summary.read, summary.loaded, summary.left_out) == (4, 1, {"no crime": 3})
    assert any(note.startswith("2 rows") and "unfounded" in note for note in summary.notes)
    assert any(note.startswith("1 rows") and "Muerte natural" in note for note in summary.notes)


def test_a_later_status_withdraws_the_crime(town: Town) -> None:
    town.load(row(1, "Open"), row(2, "Open"), row(3, "Open"))
    town.load(row(1, "Closed"), row(2, "Unfounded"), "3,,,,Robbery,Unfounded")
    assert town.stored() == ["1"]


def test_a_repaired_row_stays_out(town: Town) -> None:
    town.load(row(1, "Open"), f"2,2017-03-12 20:15,{SOUTH},{WEST},Robbery,Unfounded")
    town.db.execute("update core.crime_rejects set fixed = %s", [row(2, "Unfounded").split(",")])
    town.db.execute("select core.replay_crimes(array(select reject_id from core.crime_rejects))")
    assert town.stored() == ["1"]
    assert scalar(town.db, "select bool_and(settled_at is not null) from core.crime_rejects")
