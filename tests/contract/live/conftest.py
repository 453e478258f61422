"""Fixtures: two live gateways and an API, with one database and one Redis Cluster."""

import asyncio
import json
import time
import uuid
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any

import httpx
import psycopg
import pytest
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import ClientConnection, connect

from saferoute_client import Message
from tests.support.postgres import Primary
from tests.support.redis_cluster import TestCluster
from tests.support.serving import Api, bearer, database_to_serve, serve
from tests.support.waiting import MAX_WAIT_S
from tests.support.walks import Walk, point, start

# Adds an inbox entry, as the last step of raise_sos does. The entry is published only if the
# statement runs through the API.
ENTER = """
select core.add_inbox_entries(array[row(
    $1, null, gen_random_uuid(), null, $2, jsonb_build_object('type', 'alert', 'event', $2), now()
)::core.inbox_entries])
"""
NOTIFY = f"""
create function api.notify(person uuid, event text) returns void
language sql security definer set search_path = core, public as $${ENTER}$$;
alter function api.notify(uuid, text) owner to saferoute_api;
grant execute on function api.notify(uuid, text) to authenticated;
"""
SETTINGS = {"SAFEROUTE_API_PROCESSES": "5", "SAFEROUTE_CORS_ORIGINS": "https://app.example"}


@dataclass
class Town:
    """A test platform: the running processes and their database."""

    database: psycopg.Connection
    processes: ExitStack
    """The exit stack that stops the processes when it is closed."""
    run: Callable[..., Api]
    """A function that starts another live gateway with the given settings."""
    api: Api = field(init=False)
    gateways: list[Api] = field(init=False)

    def notify(self, person: str, event: str) -> None:
        """Add an alert to a user's inbox through the API, which publishes it."""
        answer = httpx.post(
            self.api.rpc("notify"),
            json={"person": person, "event": event},
            headers=bearer(sub=person),
        )
        assert answer.status_code == 204, answer.text

    def notify_silently(self, person: str, event: str) -> None:
        """Add an alert without publishing it, as happens if Redis is down or a worker adds it."""
        text = ENTER.replace("$1", "%(person)s::uuid").replace("$2", "%(event)s::text")
        self.database.execute(text, {"person": person, "event": event})

    def walk(self) -> Walk:
        """Start a walk."""
        walk = Walk()
        start(self.database, [walk])
        return walk

    def post(self, walk: Walk, *points: dict[str, object]) -> None:
        """Record points of a walk."""
        body = walk.body(json.dumps(points))
        httpx.post(
            self.api.rpc("record_points"), content=body, headers=walk.headers
        ).raise_for_status()

    def share(self, walk: Walk, **more: object) -> dict[str, Any]:
        """Create a share link for the walk."""
        answer = httpx.post(
            self.api.rpc("share_journey"),
            json={"journey_id": walk.journey_id, **more},
            headers=walk.headers,
        )
        found: dict[str, Any] = answer.raise_for_status().json()
        return found


@dataclass
class Client:
    """A WebSocket client, like an app's."""

    connection: ClientConnection
    hello: dict[str, Any] = field(default_factory=dict)

    def send(self, **frame: object) -> None:
        self.connection.send(json.dumps(frame))

    def next(self, seconds: float = MAX_WAIT_S) -> dict[str, Any]:
        found: dict[str, Any] = json.loads(self.connection.recv(seconds))
        return found

    def events(self, count: int) -> list[tuple[int, str]]:
        """Receive `count` alert messages, and return the `seq` and `event` fields of each."""
        found = [self.next() for _ in range(count)]
        return [(alert["seq"], alert["event"]) for alert in found]

    def watch(self, topic: str, last_seq: int | None = None) -> dict[str, Any]:
        """Subscribe to a topic, and return the first reply: a snapshot for a journey's topic, and a
        confirmation for any other.
        """
        self.send(subscribe=topic, last_seq=last_seq)
        answer = self.next()
        assert answer["type"] == "subscribed", answer
        return self.next() if topic.startswith("journey:") else answer

    def code(self, seconds: float = MAX_WAIT_S) -> int:
        """Discard messages until the connection closes, and return the close code."""
        deadline = time.monotonic() + seconds
        try:
            while True:
                self.connection.recv(deadline - time.monotonic())
        except ConnectionClosed as closed:
            return closed.rcvd.code if closed.rcvd else 1006


@contextmanager
def settled(
    name: str, primary: Primary, template: Any, cluster: TestCluster, *, awaits_redis: bool = False
) -> Iterator[Town]:
    """Start an API and live gateways on a new database with this name, and yield them as a `Town`.

    `awaits_redis` gives the processes a long Redis timeout; see `serve`.
    """
    settings = {**SETTINGS, **cluster.settings}
    with ExitStack() as stack:
        database = stack.enter_context(database_to_serve(primary, template, name))
        database.execute(NOTIFY)

        def run(module: str = "api.live", **more: str) -> Api:
            served = serve(
                [primary.port],
                name,
                primary.password,
                module,
                awaits_redis=awaits_redis,
                **{**settings, **more},
            )
            return town.processes.enter_context(served)

        town = Town(database, stack, run)
        town.api, town.gateways = run("api"), [run(), run()]
        yield town


@pytest.fixture(scope="package")
def town(primary: Primary, template: Any, redis_cluster: TestCluster) -> Iterator[Town]:
    """A `Town` whose processes use a long Redis timeout. Positions are published only once, so a
    timeout on a busy machine would lose one.
    """
    with settled("live", primary, template, redis_cluster, awaits_redis=True) as town:
        yield town


@pytest.fixture(autouse=True)
def ended(request: pytest.FixtureRequest) -> Iterator[None]:
    """Stop any extra processes that the test started, because the database connection budget allows
    only five processes.
    """
    if "town" not in request.fixturenames:
        yield
        return
    town: Town = request.getfixturevalue("town")
    package = town.processes
    with ExitStack() as town.processes:
        yield
    town.processes = package


@pytest.fixture
def person() -> str:
    return str(uuid.uuid4())


@pytest.fixture
def join(town: Town) -> Iterator[Callable[..., Client]]:
    """A function that connects to a gateway as a user, or with a given Authorization header."""
    with ExitStack() as stack:

        def joined(
            person: str | None = None,
            gateway: int | Api = 0,
            headers: dict[str, str] | None = None,
            **options: Any,
        ) -> Client:
            at = town.gateways[gateway] if isinstance(gateway, int) else gateway
            connection = stack.enter_context(
                connect(
                    f"{at.url}/live",
                    # Its pings draw from `random` in a thread, which Hypothesis rejects.
                    ping_interval=None,
                    additional_headers=headers or (bearer(sub=person) if person else {}),
                    compression=None,
                    open_timeout=MAX_WAIT_S,
                    **options,
                )
            )
            return Client(connection)

        yield joined


def recent(**back: float) -> dict[str, object]:
    """Return a point that was recorded this long ago."""
    # `walks.at` runs ahead by a millisecond for each earlier call, and can pass for a fast clock.
    moment = datetime.now(UTC) - timedelta(**back)
    return point(moment.isoformat(timespec="milliseconds").replace("+00:00", "Z"))


def token(person: str, **claims: object) -> str:
    return bearer(sub=person, **claims)["Authorization"].removeprefix("Bearer ")


async def following(watched: AsyncIterator[Message], count: int) -> list[Message]:
    """Return the next `count` messages from the stream `watched`."""
    async with asyncio.timeout(MAX_WAIT_S):
        return [await anext(watched) for _ in range(count)]


def befriend(town: Town, walker: str, person: str) -> None:
    """Make the person a contact who is alerted when the walker calls for help."""
    town.database.execute(
        "insert into core.contacts (contact_id, user_id, name, from_name, channel, address,"
        " language, priority, state, answered_at, contact_user_id)"
        " values (gen_random_uuid(), %s, 'Ana', 'Bo', 'sms', %s, 'en', 1, 'accepted', now(), %s)",
        [walker, f"+4477009{uuid.uuid4().int % 100_000:05}", person],
    )


def call_for_help(town: Town, walker: str) -> str:
    """Call for help, and return the alert's id."""
    alert_id = str(uuid.uuid4())
    arguments = {"alert_id": alert_id, "lon": 1.5, "lat": 2.5}
    headers = bearer(sub=walker)
    httpx.post(town.api.rpc("raise_sos"), json=arguments, headers=headers).raise_for_status()
    return alert_id
