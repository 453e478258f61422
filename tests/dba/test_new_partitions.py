"""However a partition comes to be, it has what the DBA has set on its table and its template."""

import re

import psycopg
import pytest

from tests.support.command import saferoute_here
from tests.support.maintenance import POINTS, add_points, day, fingerprint, make_day

CHANGES = """
alter table core.journey_points add kmh real generated always as (speed_mps * 3.6) stored,
    add note json;
alter table core.journey_points set tablespace second_disk;
create index on core.journey_points (kmh) tablespace second_disk where kmh > 9;
alter table core.journey_points replica identity using index journey_points_pkey;
alter table partman.template_core_journey_points set (fillfactor = 90);
create unique index on partman.template_core_journey_points (user_id);
grant select on core.journey_points to pg_monitor;
update partman.part_config set inherit_privileges = true, premake = premake + 1;
create publication warehouse for all tables;
insert into core.regions (prefix, label) values ('dqcj', 'Washington'), ('ez3f', 'Porto');
"""
LEAVES = """
select c.oid, t.spcname, c.reloptions, c.relreplident,
    has_table_privilege('pg_monitor', c.oid, 'select'),
    (select attgenerated from pg_attribute where attrelid = c.oid and attname = 'kmh'),
    (select array[count(*), count(tablespace)] from pg_indexes where tablename = c.relname)
from pg_partition_tree('core.journey_points') inner join pg_class as c on c.oid = relid and isleaf
left join pg_tablespace as t on t.oid = c.reltablespace
"""


@pytest.fixture(scope="module")
def second_disk(primary):
    with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as admin:
        admin.execute("set allow_in_place_tablespaces = on")
        admin.execute("create tablespace second_disk owner saferoute_owner location ''")
        yield
        admin.execute("drop tablespace second_disk")


def test_every_new_leaf_inherits_everything(second_disk, db, environment):
    db.execute(CHANGES)
    make_day(db, day(40), 30)
    add_points(db, day(20), 30)
    before, old = fingerprint(db, POINTS), f"{POINTS} {day(40):%F}"
    for command in ("regions fill", "maintain", f"restore {old}", "split dqcj", "merge dqcj"):
        known = {oid for oid, *_ in db.execute(LEAVES)}
        done = saferoute_here("partitions", *command.split())
        assert done.returncode == 0, done.stderr
        new = [rest for oid, *rest in db.execute(LEAVES) if oid not in known]
        assert new, command
        assert new == [["second_disk", ["fillfactor=90"], "i", True, "s", [4, 1]]] * len(new)
    assert fingerprint(db, POINTS) == before


def test_a_tablespace_without_a_grant_is_named_and_stops_no_new_day(second_disk, db, findings):
    with db.transaction(force_rollback=True):
        db.execute("alter tablespace second_disk owner to postgres")
        db.execute("alter table core.journey_points set tablespace second_disk")
        make_day(db, day(-8), 3)
        [finding] = findings()
    assert "grant create on tablespace second_disk to saferoute_owner" in finding


def test_a_split_and_a_merge_keep_the_tablespace_of_a_leaf(second_disk, db, environment):
    db.execute("insert into core.regions values ('dqcj', 'Washington'), ('ez3f', 'Porto')")
    period = make_day(db, day(40), 30)
    db.execute(f"alter table {period}_dqcj set tablespace second_disk")
    db.execute(f"alter index {period}_dqcj_pkey set tablespace second_disk")
    places = f"""select distinct left(p.cell, 4), t.tablespace, i.tablespace
        from {period} as p inner join pg_class as c on c.oid = p.tableoid
        inner join pg_tables as t on t.tablename = c.relname
        inner join pg_indexes as i on i.indexname = c.relname || '_pkey'
        where t.tablespace is not null or i.tablespace is not null"""
    db.execute("alter tablespace second_disk owner to postgres")
    try:
        refused = saferoute_here("partitions", "split", "dqcj")
        assert refused.returncode == 2
        db.execute(re.search("`(.*?)`", refused.stderr)[1])
        for command in ("split", "merge"):
            done = saferoute_here("partitions", command, "dqcj")
            assert done.returncode == 0, done.stderr
            assert db.execute(places).fetchall() == [("dqcj", "second_disk", "second_disk")]
    finally:
        db.execute("alter tablespace second_disk owner to saferoute_owner")


def test_a_view_on_one_leaf_does_not_stop_the_split_of_other_days(db, environment):
    db.execute("insert into core.regions (prefix, label) values ('dqcj', 'Washington')")
    first, second = make_day(db, day(2), 30), make_day(db, day(1), 30)
    db.execute(f"create view busy_evening as table {first}_dqcj")
    done = saferoute_here("partitions", "split", "dqcj")
    assert (done.returncode, "view busy_evening" in done.stderr) == (2, True)
    assert fingerprint(db, f"{second}_dqcjr")[0] == 10


def test_every_table_can_be_published(shared_db):
    """From PostgreSQL 18 on, the whole row is no identity if it has a generated column."""
    query = """select oid::regclass from pg_class
        where relnamespace::regnamespace::text in ('core', 'pgmq', 'partman') and relkind = 'r'
            and relpersistence = 'p' and pg_get_replica_identity_index(oid) is null
            and (relreplident <> 'f'
                or oid in (select attrelid from pg_attribute where attgenerated <> ''))"""
    assert shared_db.execute(query).fetchall() == []
