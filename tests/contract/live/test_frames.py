"""A client that sends invalid frames or reads too slowly is disconnected; others are unaffected."""

import contextlib
import json
import socket
from collections.abc import Callable
from typing import Any

import pytest
from websockets.exceptions import ConnectionClosed

from api.rpc.publications import channel
from tests.contract.entrances import ODDITIES, Oddity
from tests.contract.live.conftest import Client, Town
from tests.support.redis_cluster import TestCluster
from tests.support.walks import point

Join = Callable[..., Client]


@pytest.fixture
def client(join: Join, person: str) -> Client:
    joined = join(person)
    joined.next()
    return joined


@pytest.mark.parametrize(
    ("message", "code"),
    [
        ("{", 4400),
        ("[]", 4400),
        ('{"unknown": 1}', 4400),
        ('{"subscribe": 1}', 4400),
        ('{"points": []}', 4400),
        (b"\x00", 1003),
        ("x" * 1024 * 1024, 1009),
    ],
)
def test_an_unknown_frame_closes_the_connection(client: Client, message: Any, code: int) -> None:
    with contextlib.suppress(ConnectionClosed):
        client.connection.send(message)
    assert client.code() == code


def test_fields_that_a_typed_client_leaves_null_are_ignored(client: Client, person: str) -> None:
    unset = dict.fromkeys(("subscribe", "last_seq", "unsubscribe", "ack", "points", "id", "ping"))
    for frame, answer in (({"ping": 1}, "pong"), ({"subscribe": f"user:{person}"}, "subscribed")):
        client.connection.send(json.dumps(unset | frame))
        assert client.next()["type"] == answer
    client.connection.send('{"ping": null}')
    assert client.next() == {"type": "pong", "ping": None}


def test_invalid_utf_8_closes_the_connection(client: Client) -> None:
    with client.connection.send_context():
        client.connection.protocol.send_text(b'{"ping": "\xff"}')
    assert client.code() == 1007


@pytest.mark.parametrize("odd", ODDITIES.values(), ids=ODDITIES)
def test_no_odd_character_loses_a_position(town: Town, join: Join, odd: Oddity) -> None:
    walk = town.walk()
    client = join(walk.person)
    client.next()
    points = [point(speed_mps="NUMBER", name=odd.text)]
    frame = odd.json({"points": {"journey_id": walk.journey_id, "points": points}})
    client.connection.send(frame, text=True)
    assert client.next()["body"]["accepted"] == 1


@pytest.mark.parametrize("levels", [65, 300])
@pytest.mark.parametrize("name", ["ping", "subscribe", "points"])
def test_a_frame_that_is_nested_too_deeply_is_refused(client: Client, name: str, levels: int):
    client.connection.send(f'{{"id": 7, "{name}": {{"a": {"[" * levels}{"]" * levels}}}}}')
    answer = client.next()
    if name == "points":
        assert (answer["id"], answer["status"], answer["body"]["code"]) == (7, 400, "SR033")
    else:
        assert (answer["type"], answer["code"]) == ("error", "SR033")
    client.send(ping=1)
    assert client.next()["type"] == "pong"


def test_fragmented_frames_are_reassembled(client: Client) -> None:
    client.connection.send(iter(['{"pi', 'ng"', ": 1}"]))
    assert client.next() == {"type": "pong", "ping": 1}
    with contextlib.suppress(ConnectionClosed):
        client.connection.send(iter(["x" * 40_000, "y" * 40_000]))
    assert client.code() == 1009


def test_bursts_are_rate_limited(join: Join, person: str) -> None:
    # With an unbounded receive queue, the client notices the close frame immediately.
    hasty = join(person, max_queue=None)
    other = join(person)
    for each in (hasty, other):
        each.next()
    with contextlib.suppress(ConnectionClosed):
        for number in range(10_000):
            hasty.send(ping=number)
    assert hasty.code() == 4429
    other.send(ping=1)
    assert other.next() == {"type": "pong", "ping": 1}


def test_a_slow_client_is_disconnected_and_delays_nobody(
    town: Town, join: Join, redis_cluster: TestCluster
) -> None:
    walk = town.walk()
    topic = f"journey:{walk.journey_id}"
    narrow = socket.socket()
    narrow.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    host, port = town.gateways[0].url.removeprefix("ws://").split(":")
    narrow.connect((host, int(port)))
    slow = join(walk.person, sock=narrow, max_queue=1)
    quick = join(walk.person)
    for client in (slow, quick):
        client.next()
        client.watch(topic)
    on = channel(topic)
    with redis_cluster.master_of(on).connect(redis_cluster.password) as redis:
        for seq in range(1, 201):
            message = {"type": "position", "topic": topic, "seq": seq, "x": "x" * 10_000}
            redis.execute_command("SPUBLISH", on, json.dumps(message))
            assert quick.next()["seq"] == seq
    received = 0
    with contextlib.suppress(ConnectionClosed):
        while True:
            slow.next()
            received += 1
    assert 0 < received < 100
    quick.send(ping=1)
    assert quick.next() == {"type": "pong", "ping": 1}


def test_a_connection_has_at_most_twenty_topics(client: Client, town: Town, person: str) -> None:
    topics = [f"user:{person}"]
    client.watch(topics[0])
    town.database.execute(
        "insert into core.journeys (journey_id, user_id, cell, started_at, origin)"
        " select gen_random_uuid(), %s, st_geohash(p, 5), now(), p"
        " from st_point(-77.03, 38.9, 4326) as p, generate_series(1, 20)",
        [person],
    )
    rows = town.database.execute(
        "select journey_id from core.journeys where user_id = %s", [person]
    )
    journeys = [f"journey:{row[0]}" for row in rows]
    for name in journeys[:19]:
        client.watch(name)
    client.send(subscribe=journeys[19])
    assert client.next()["code"] == "SR097"
