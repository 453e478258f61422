"""A city that the route engine cannot load or prepare does not affect the other cities."""

import os
import signal
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import psycopg
import pytest

from ops.loading.streets import command as osm
from routing import __main__ as program
from routing import reader
from routing.backoff import Backoff
from routing.cost_sets import CostSets, Key
from routing.keeper import Keeper
from tests.support.osm_text import node, way, write_text
from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.route_engine import engine, metric
from tests.support.serving import database_to_serve
from tests.support.waiting import wait_for


@pytest.fixture(scope="module")
def towns(primary: Primary, template, tmp_path_factory) -> Iterator[psycopg.Connection]:
    """A database with the cities 1 and 2."""
    with database_to_serve(primary, template, "towns") as database:
        for name, west in (("First", 10), ("Second", 11)):
            ids = [west * 100 + n for n in range(4)]
            parts = [node(each, west + n / 1000, 50 + n / 1000) for n, each in enumerate(ids)]
            parts.append(way(west, ids, {"highway": "residential"}))
            streets = write_text(tmp_path_factory.mktemp(name) / "streets.osm", *parts)
            osm.load(primary.conninfo("towns"), streets, name)
        yield database


def run_out_of_memory(_: psycopg.Connection) -> None:
    raise MemoryError


def lose_the_session(connection: psycopg.Connection) -> None:
    connection.execute("select pg_terminate_backend(pg_backend_pid())")


def get_killed(_: psycopg.Connection) -> None:
    os.kill(os.getpid(), signal.SIGKILL)


def run_with_unreadable_city(fail: Callable[[psycopg.Connection], None], mended: Path) -> None:
    read = reader.read

    def failing(connection, city_id, earlier):
        if city_id == 1 and not mended.exists():
            fail(connection)
        return read(connection, city_id, earlier)

    reader.read = failing
    program.main()


def run_with_failing_costs(has_misses: bool) -> None:
    """Fail for the expected costs of city 1, or else for costs that its searches have missed."""
    prepare, keep, missed = CostSets.prepare, Keeper.keep, Key.of(1, 0, False, 7.5)

    def failing(self, key):
        if key == missed if has_misses else key.city_id == 1:
            raise MemoryError
        return prepare(self, key)

    def keep_after_misses(self):
        for _ in range(3 * has_misses):
            self._report_miss(missed, 10**6)
        keep(self)

    CostSets.prepare, Keeper.keep = failing, keep_after_misses
    program.main()


@pytest.mark.usefixtures("towns")
@pytest.mark.parametrize("fail", [run_out_of_memory, lose_the_session, get_killed])
def test_the_second_city_is_served_until_the_first_can_be_loaded(primary, tmp_path, fail) -> None:
    port, mended = free_port(), tmp_path / "mended"
    main = partial(run_with_unreadable_city, fail, mended)
    with engine(primary, "towns", tmp_path, port, main):
        wait_for(lambda: metric(port, "failed_networks") == 1, "a failed city")
        assert metric(port, "networks") == 1
        log = tmp_path / "routing.log"
        wait_for(lambda: "Loaded city 2" in log.read_text(), log.read_text)
        assert "city 1" in log.read_text()
        mended.touch()
        wait_for(lambda: metric(port, "networks") == 2, "both cities")
        wait_for(lambda: metric(port, "failed_networks") == 0, "no failed city")


@pytest.mark.usefixtures("towns")
@pytest.mark.parametrize("has_misses", [False, True])
def test_costs_that_cannot_be_prepared_stop_no_city(primary, tmp_path, has_misses) -> None:
    port, log = free_port(), tmp_path / "routing.log"
    with engine(primary, "towns", tmp_path, port, partial(run_with_failing_costs, has_misses)):
        wait_for(lambda: "costs of city 1 (MemoryError)" in log.read_text(), log.read_text)
        wait_for(lambda: metric(port, "cost_sets") >= 5, "the next hour's costs")
        assert metric(port, "networks") == 2
        assert "died" not in log.read_text()


def test_retries_become_rarer_up_to_a_limit() -> None:
    backoff = Backoff(factor=4, longest_s=100)
    assert [backoff.postpone(1) for _ in range(5)] == [4, 16, 64, 100, 100]
    assert not backoff.is_due(1)
    assert backoff.is_due(2)
