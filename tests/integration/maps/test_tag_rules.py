"""A DBA amends what tags mean, and imports and migrations respect that."""

from dataclasses import fields
from pathlib import Path

import psycopg
import pytest

from ops.loading.streets import command as osm
from ops.loading.tag_rules import Rules, read_rules
from ops.shared.errors import OperatorError
from tests.support.postgres import owners_conninfo
from tests.support.sketch import Sketch

ROADS = Path(__file__).parents[3] / "sql/schema/maps/roads"
AMENDMENTS = """
insert into core.tag_meanings values ('dangerous', 'flood_prone', 'yes');
insert into core.tag_meanings values ('walkable', 'highway', 'busway');
insert into core.tag_meanings values ('forbidden', 'access', 'permissive');
delete from core.tag_meanings where meaning = 'walkable' and value = 'track';
update core.tag_limits set amount = 0.5 where name = 'deepest_ford_m';
delete from core.implied_speeds where word = 'rural';
"""


def test_amendments_apply_when_the_same_file_is_imported_again(db, tmp_path: Path) -> None:
    before = ["path|flood_prone=yes", "track", "footway|foot=permissive"]
    after = ["busway", "service|ford=yes|depth=0.4", "trunk|oneway=yes|maxspeed=DE:rural"]
    sketch = Sketch()
    for n, tags in enumerate(before + after):
        sketch.way(f"highway={tags}", (0, 0), (100, 50 * n))
    path = sketch.write(tmp_path / "town.osm")

    def imported() -> set[str]:
        osm.load(owners_conninfo(db), path, "Town", streets_only=True)
        return {kind for (kind,) in db.execute("select highway from core.road_edges")}

    assert imported() == {"path", "track", "footway"}
    db.execute(AMENDMENTS)
    db.commit()
    assert imported() == {"busway", "service", "trunk"}


def test_a_release_brings_its_own_changes_and_keeps_amendments(shared_db) -> None:
    files = "".join(path.read_text() for path in sorted(ROADS.glob("*_tag_*.sql")))
    shared_db.execute(AMENDMENTS)
    amended = read_rules(shared_db)
    shared_db.execute(files)
    assert read_rules(shared_db).digest == amended.digest
    shared_db.execute(files.replace("living_street road", "living_street raceway"))
    assert read_rules(shared_db).walkable == amended.walkable - {"road"} | {"raceway"}


@pytest.mark.parametrize(
    ("mistake", "named"),
    [
        ("insert into core.tag_meanings values ('private', 'foot', 'club')", "foot=club"),
        ("insert into core.tag_meanings values ('walkable', 'highway', '*')", "single values"),
        ("delete from core.tag_limits where name = 'deepest_ford_m'", "deepest_ford_m"),
    ],
)
def test_a_mistaken_amendment_is_named(shared_db, mistake: str, named: str) -> None:
    shared_db.execute(mistake)
    with pytest.raises(OperatorError, match=named):
        read_rules(shared_db)


def test_the_import_reads_every_meaning_and_limit(shared_db: psycopg.Connection) -> None:
    query = "select meaning from core.meanings union all select name from core.tag_limits"
    assert {name for (name,) in shared_db.execute(query)} <= {each.name for each in fields(Rules)}
