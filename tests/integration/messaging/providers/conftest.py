"""Fixtures for the provider stand-ins and for the worker's clients."""

from collections.abc import Callable, Iterator

import psycopg
import pytest
from pytest_postgresql.executors import NoopExecutor

from tests.fixtures.stand_ins import StandIns
from tests.integration.messaging.providers.messages import settings_of
from tests.support.outbound import as_worker, forget_calls
from tests.support.postgres import Primary
from worker.channels import Channels
from worker.channels.clients import channels_of


@pytest.fixture(scope="module")
def turns(
    primary: Primary, renew_template: Callable[[], NoopExecutor]
) -> Iterator[psycopg.Connection]:
    """Yield the database that holds the rate limits and circuit breakers."""
    with (
        primary.copy(renew_template(), "providers"),
        psycopg.connect(primary.conninfo("providers"), autocommit=True) as connection,
        as_worker(primary, "providers"),
    ):
        yield connection


@pytest.fixture(scope="module")
def stand_ins() -> Iterator[StandIns]:
    with StandIns() as running:
        yield running


@pytest.fixture(autouse=True)
def _nothing_recorded(stand_ins: StandIns, turns: psycopg.Connection) -> None:
    stand_ins.forget()
    forget_calls(turns)


@pytest.fixture(scope="module")
def channels(stand_ins: StandIns) -> Channels:
    return channels_of(settings_of(stand_ins))
