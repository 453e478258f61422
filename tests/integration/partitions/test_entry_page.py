"""`sql/partitions/README.md` describes the partitions of a new installation."""

import re

import psycopg

from common.system.paths import REPOSITORY

FOLDER = REPOSITORY / "sql/partitions"
PAGE = (FOLDER / "README.md").read_text()
EDIT = "edit sql/partitions/README.md"
SETS = r"""
select
    c.parent_table, s.control, 'UTC ' || s.unit,
    length((core.geohash_cover(st_makeenvelope(0, 51, 0.001, 51.001, 4326)))[1]) || ' characters',
    array_to_string(regexp_match(pg_get_constraintdef(k.oid), '\{(\d),(\d)\}'), ' to ')
        || ' characters',
    c.premake::text, coalesce(c.retention, 'for ever')
from core.partition_sets as s
inner join partman.part_config as c on c.parent_table = core.qualified_name(s.parent)
inner join pg_constraint as k on k.conname = 'regions_prefix_check'
"""


def test_the_page_has_the_settings_of_every_partitioned_table(
    shared_db: psycopg.Connection,
) -> None:
    plain = re.sub(r"\]\(.*?\)|[\[`]", "", PAGE)
    rows = {tuple(row.split(" | ")) for row in re.findall(r"(?m)^\| (core\..*) \|$", plain)}
    assert rows == set(shared_db.execute(SETS)), EDIT


def test_the_page_lists_every_folder() -> None:
    listed = set(re.findall(r"(?m)^\| \[`(\w+)`\]", PAGE))
    assert listed == {path.parent.name for path in FOLDER.rglob("*.sql")}, EDIT
