"""An extension that is older than its library is a concern, until its remedy has been run."""

import re
import shlex
import subprocess

import psycopg
import pytest

from common.system.paths import REPOSITORY
from tests.support.postgres import Primary
from tests.support.remedies import commands, concerns, run

PREVIOUS = """
select p.source from pg_extension as e, pg_extension_update_paths(e.extname) as p
where e.extname = %s and p.path = p.source || '--' || e.extversion and p.source ~ '^[0-9.]+$'
    and string_to_array(p.source, '.')::int[] < string_to_array(e.extversion, '.')::int[]
order by string_to_array(p.source, '.')::int[] desc limit 1
"""


def make_older(db: psycopg.Connection, name: str) -> None:
    db.autocommit = True
    assert concerns(db, "extensions") == {}
    if not (previous := db.execute(PREVIOUS, [name]).fetchone()):
        pytest.skip(f"this package of {name} has no script that updates the previous version")
    db.execute("update pg_extension set extversion = %s where extname = %s", [*previous, name])


def unsafe(db: psycopg.Connection) -> list[tuple[str]]:
    return db.execute("select says from ops.own_changes()").fetchall()


def test_postgis_is_updated(own_db: psycopg.Connection) -> None:
    make_older(own_db, "postgis")
    before = unsafe(own_db)
    run(own_db, *commands(own_db, "extensions", "The extension postgis has the version"))
    assert concerns(own_db, "extensions") == {}
    assert unsafe(own_db) == before


def test_pg_partman_is_updated_as_the_manual_says(
    own_db: psycopg.Connection, primary: Primary
) -> None:
    make_older(own_db, "pg_partman")
    [remedy] = concerns(own_db, "extensions").values()
    page, anchor = re.findall(r"(docs/\S+\.md)#([\w-]+)", remedy)[0]
    sections = re.split(r"\n#+ ", (REPOSITORY / page).read_text())
    [section] = [each for each in sections if each.lower().replace(" ", "-").startswith(anchor)]
    words = shlex.split(re.findall("^psql .*", section, re.MULTILINE)[0])
    words[words.index("saferoute")] = primary.conninfo(own_db.info.dbname)
    subprocess.run(words, cwd=REPOSITORY, check=True, capture_output=True)
    assert concerns(own_db, "extensions") == {}
