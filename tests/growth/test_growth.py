"""The same day and night are played in two databases, of which one holds ten times as much."""

from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from urllib.parse import quote

import psycopg
import pytest

from ops.servers import nodes
from tests.growth import errands, evening, night
from tests.growth.exemptions import EVERYTHING, MAY_GROW, NOT_MEASURED, SCHEDULED, WRITES_NOTHING
from tests.growth.town import ENTRY_POINTS, MeteredTown, Veteran
from tests.life_cycle.walker import password_hash
from tests.support import aged, demo_city
from tests.support.command import owners_environment
from tests.support.plain_redis import PASSWORD, plain_redis
from tests.support.postgres import (
    OPTIONS,
    TEMPLATE,
    Primary,
    conninfo,
    copied_server,
    installed_server,
)
from worker.runtime.schedule import ENTRIES

SIZES = {300: 100, 3000: 1000}
"""The users of each database, and the earlier walks of the person who makes the calls."""
MOST_GROWTH = 1.5
SPARE = {"buffers": 25, "rows": 200}
"""The layout of pages and dead index entries can make this much difference."""
SCAN = 1000
"""One table may not grow by this much either, which the total of a large job would hide."""
TINY_TABLES = """
select relname::text from pg_class where relkind = 'r' and pg_relation_size(oid) <= 6 * 8192
"""
"""These are not compared, because the planner rightly scans them even if they have an index."""
SETTINGS = OPTIONS | {
    "random_page_cost": nodes.OPTIONS["random_page_cost"],
    "autovacuum": "off",
    # The counters of a transaction leave out its parallel workers.
    "max_parallel_workers_per_gather": "0",
}


@pytest.fixture(scope="module")
def servers(cluster_directory: Path) -> Iterator[list[Primary]]:
    """A server with the demo city for each town.

    On a shared server, one town's transactions would keep the other's dead index entries in use.
    """
    first, _ = installed_server(cluster_directory / "growth" / "small")
    with running(first):
        demo_city.load(first.conninfo(TEMPLATE))
    data = first.server.data
    second = Primary(copied_server(data, data.with_name("large")), first.password)
    with running(first), running(second):
        yield [first, second]


@contextmanager
def running(primary: Primary) -> Iterator[None]:
    primary.server.configure(SETTINGS)
    primary.server.start()
    try:
        yield
    finally:
        primary.server.stop()


@pytest.fixture(scope="module")
def towns(
    servers: list[Primary], tmp_path_factory: pytest.TempPathFactory
) -> Iterator[list[MeteredTown]]:
    """The small town and the large one, after all the work."""
    password_hash()  # Two threads that fill its cache at once would get different hashes.
    with ExitStack() as stack, ThreadPoolExecutor() as pool:
        port = stack.enter_context(plain_redis(tmp_path_factory.mktemp("redis")))
        redis = {
            "SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{port}",
            "SAFEROUTE_REDIS_URL": f"redis://:{quote(PASSWORD, safe='')}@127.0.0.1:{port}/0",
        }
        playing = []
        for users, server in zip(SIZES, servers, strict=True):
            name = f"aged_{users}"
            stack.enter_context(server.copy(TEMPLATE, name))
            where = f"{server.conninfo(name)} application_name='saferoute growth'"
            database = stack.enter_context(psycopg.connect(where, autocommit=True))
            environment = owners_environment(database) | redis
            folder = tmp_path_factory.mktemp(name)
            playing.append(pool.submit(play, database, users, environment, folder))
        yield [one.result() for one in playing]


def play(
    database: psycopg.Connection, users: int, environment: dict[str, str], folder: Path
) -> MeteredTown:
    aged.fill(conninfo(database), users, heavy_walks=SIZES[users])
    town = MeteredTown(database)
    errands.open_up(town)
    zoe = Veteran(town)
    errands.play(town, zoe)
    evening.play(town, zoe)
    night.play(town, environment | {"SAFEROUTE_ARCHIVE_DIRECTORY": str(folder)}, folder)
    return town


def test_every_endpoint_task_and_rule_has_had_work_to_do(towns: list[MeteredTown]) -> None:
    for town in towns:
        wanted = {
            *town.column(ENTRY_POINTS),
            *(f"expire {rule}" for rule in town.column(night.RULES)),
            *(work for task in ENTRIES for work in SCHEDULED.get(task, [f"tasks.{task}"])),
            *MAY_GROW,
        } - set(" ".join(NOT_MEASURED.values()).split())
        done = town.busy | WRITES_NOTHING & {name for name, _ in town.costs}
        assert not wanted - done, f"Give these work in tests/growth: {sorted(wanted - done)}"


def test_both_databases_have_done_the_same_work(towns: list[MeteredTown]) -> None:
    small, large = ({key: len(runs) for key, runs in town.costs.items()} for town in towns)
    assert small == large


@pytest.mark.parametrize("unit", SPARE)
def test_no_work_grows_with_what_is_stored(towns: list[MeteredTown], unit: str) -> None:
    small, large = towns
    tiny, grown = large.column(TINY_TABLES), {}
    for (name, scene), runs in small.costs.items():
        allowed = tiny + MAY_GROW.get(name, [""])[0].split()
        for pair in zip(runs, large.costs.get((name, scene), []), strict=False):
            few, many = (without(getattr(cost, unit), allowed) for cost in pair)
            is_scan = any(many[table] > MOST_GROWTH * few[table] + SCAN for table in many)
            if is_scan or many.total() > MOST_GROWTH * few.total() + SPARE[unit]:
                most = dict((many - few).most_common(3))
                grown[name] = f"{name}, {scene}: {few.total()} to {many.total()} {unit}, {most}"
    assert not grown, "\n".join(["Fix these, or give a reason in exemptions.py:", *grown.values()])


def without(counts: Counter[str], tables: list[str]) -> Counter[str]:
    kept = () if EVERYTHING in tables else counts.keys() - tables
    return Counter({table: counts[table] for table in kept})
