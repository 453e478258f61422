"""Fills a database with what a year of use leaves behind, for tests and benchmarks.

It then looks as it would just before the nightly maintenance: each daily retention rule has a day's
rows to expire, and no walk or alert is open.
"""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import psycopg

from tests.support.aged import history, made_up, sample
from tests.support.aged.copies import COPIES

HEAVY, ORDINARY = 0, 1
"""The numbers of two people whose history is the same at every size."""

_SETTINGS = "set timezone = 'UTC'; set search_path = core, public; set jit = off"
_WITHOUT_TRIGGERS = """
set session_replication_role = replica; set work_mem = '400MB'; set synchronous_commit = off
"""
# These triggers would fire all the same, and take half of the time.
_LIVE_CHANGES = """
alter table core.watches {0} trigger _700_note_live_change;
alter table core.journey_events {0} trigger _700_note_live_change
"""
_PERIOD = """
select core.make_period('core.journey_points', day, array(select prefix from core.regions))::text,
    day::text
from (select current_date - %s) as d (day)
"""
_FILLED = """
select relid::regclass::text from pg_stat_user_tables
where schemaname = 'core' and n_ins_since_vacuum > 0
order by pg_relation_size(relid) desc
"""


def user_id(number: int) -> str:
    """Return the id of a person's account. People are numbered from 0."""
    return f"{history.PERSON}{number:012x}"


def credentials(number: int) -> dict[str, str]:
    """Return the e-mail address and the password of a person's account."""
    return {"email": f"{number}@people.example", "password": sample.PASSWORD}


def fill(
    conninfo: str,
    users: int,
    *,
    heavy_walks: int = 0,
    positions: Callable[[int], int] = lambda _: 6,
    sessions: int = 1,
) -> None:
    """Add a year of `users` people to a database that has a city, as a superuser.

    The person `HEAVY` gets `heavy_walks` further walks, all watched and shared. `positions` maps
    the age of a day to the number of positions in each of its watched walks; a real one has 180.
    Several `sessions` are faster, but then the layout of the rows varies between fills.
    """
    with _connect(conninfo) as db:
        db.execute("set role saferoute_owner")
        days = [db.execute(_PERIOD, [age]).fetchall()[0] for age in range(history.DAYS + 1)]
        db.execute(_PERIOD, [-1])
        db.execute("reset role")
        with db.transaction():
            db.execute("create schema aged")
            db.execute(";".join(history.statements(users, heavy_walks)))
            [place] = db.execute("select lon, lat from aged.corners where corner = 0").fetchall()
            sample.record(db, [*(copy.table for copy in COPIES), "decisions"], *place)
        jobs = [list(copy.statements(db, *place)) for copy in COPIES]
        jobs += [[made_up.positions(*day, positions(age))] for age, day in enumerate(days)]
        jobs += [[statement] for statement in made_up.BESIDE_COPIES]
        db.execute(_LIVE_CHANGES.format("disable"))
        _run(conninfo, jobs, sessions)
        db.execute(_LIVE_CHANGES.format("enable always"))
        _run(conninfo, [[*made_up.AFTER_COPIES, "drop schema aged cascade"]], 1)
        # Autovacuum would not have visited the other tables, which changes their query plans.
        vacuums = [[f"vacuum (freeze, analyze) {table}"] for (table,) in db.execute(_FILLED)]
        _run(conninfo, vacuums, sessions)


def _run(conninfo: str, jobs: list[list[str]], sessions: int) -> None:
    """Share the jobs among sessions that skip triggers and foreign keys."""
    waiting = iter(jobs)

    def work(_: int) -> None:
        with _connect(conninfo) as db:
            for job in waiting:
                for statement in (_WITHOUT_TRIGGERS, *job):
                    db.execute(statement)
            db.execute("select pg_stat_force_next_flush()")

    with ThreadPoolExecutor(sessions) as pool:
        list(pool.map(work, range(sessions)))


def _connect(conninfo: str) -> psycopg.Connection:
    # The changes of sessions with other names are recorded as a DBA's.
    db = psycopg.connect(
        conninfo,
        autocommit=True,
        cursor_factory=psycopg.ClientCursor,
        application_name="saferoute aged",
    )
    db.execute(_SETTINGS)
    return db
