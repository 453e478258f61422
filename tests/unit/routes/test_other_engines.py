"""Requests to other routing engines, and the handling of their responses."""

from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from typing import Any

import pytest

from api.database.servers import Servers
from api.endpoints.outside.breakers import NoAnswerError, Outbound, Service
from api.endpoints.outside.formats import Engine, Trip
from api.endpoints.outside.http import Json, Outgoing
from api.shared.errors import unavailable
from tests.support.routing_stand_in import KnownWalk, StandIn, standing_in

TRIP = Trip(-8.64, 41.15, -8.63, 41.15)
WALKS = [KnownWalk(line, [], 450.5, 600) for line in ("_p~iF~ps|U_ulLnnqC", "??_ulLnnqC")]


class _AnyTime(Outbound):
    """A fake Outbound that needs no database and admits every call."""

    def __init__(self) -> None:
        pass

    @asynccontextmanager
    async def turn(self, service: Service, *, within_s: float) -> AsyncIterator[None]:
        yield


class _NoPrimary(Servers):
    """A fake Servers whose primary is down."""

    def __init__(self) -> None:
        pass

    async def write(self, *_arguments: object, **_how: object) -> Any:
        raise unavailable("No primary database server answers")


@pytest.fixture
def engines() -> Iterator[StandIn]:
    with standing_in() as found:
        found.walks = WALKS
        yield found


async def ask(name: str, engines: StandIn) -> list[Json]:
    return [*await Engine(name, engines.url).walks(TRIP, _AnyTime(), Outgoing(), 5)]


@pytest.mark.parametrize("name", ["osrm", "valhalla"])
async def test_each_engine_is_called_in_its_own_protocol(name: str, engines: StandIn) -> None:
    expected = [{"polyline": walk.polyline6, "duration_s": 450.5} for walk in WALKS]
    assert await ask(name, engines) == expected
    engines.bounds = (0, 0, 1, 1)
    assert await ask(name, engines) == []


@pytest.mark.parametrize(
    ("name", "status", "body", "reason"),
    [
        ("osrm", 400, b'{"code": "InvalidOptions"}', "HTTP 400, InvalidOptions"),
        ("osrm", 400, b'{"code": "at 41.15,-8.64"}', "HTTP 400"),
        ("osrm", 404, b"{}", "HTTP 404"),
        ("osrm", 400, b'{"code": []}', "HTTP 400"),
        ("osrm", 200, b"<html>", "HTTP 200 without a JSON object"),
        ("valhalla", 400, b'{"error_code": 124}', "HTTP 400, 124"),
        (
            "valhalla",
            200,
            b'{"trip": {"legs": []}}',
            "the routing engine's response has an unexpected format",
        ),
    ],
)
async def test_an_unusable_response_raises_an_error_with_a_reason_for_operators(
    engines: StandIn, name: str, status: int, body: bytes, reason: str
) -> None:
    engines.instead = (status, {}, body)
    with pytest.raises(NoAnswerError) as raised:
        await ask(name, engines)
    assert raised.value.reason.removeprefix("the routing engine returned ") == reason


async def test_a_429_carries_the_time_to_wait(engines: StandIn) -> None:
    info = b'{"error": {"details": [{"@type": "x"}, {"@type": "RetryInfo", "retryDelay": "7.5s"}]}}'
    for headers, body, wait in (({"Retry-After": "12"}, b"", 12), ({}, info, 7.5), ({}, b"", None)):
        engines.instead = (429, headers, body)
        with pytest.raises(NoAnswerError) as raised:
            await ask("osrm", engines)
        assert raised.value.retry_after_s == wait


async def test_no_engine_is_called_while_the_primary_is_down(engines: StandIn) -> None:
    engine, outgoing = Engine("osrm", engines.url), Outgoing()
    with pytest.raises(NoAnswerError, match="skipped the routing engine"):
        await engine.walks(TRIP, Outbound(_NoPrimary()), outgoing, 5)
    assert engines.requests == []
