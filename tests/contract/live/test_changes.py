"""An event stream tells a device when to ask again, and when it need not."""

import uuid
from contextlib import ExitStack

import httpx
import pytest

from tests.contract.live.conftest import Town
from tests.contract.live.streams import Events, stream
from tests.support.answers import assert_error
from tests.support.walks import Walk


def call(town: Town, walk: Walk, function: str, **arguments: object) -> None:
    httpx.post(town.api.rpc(function), json=arguments, headers=walk.headers).raise_for_status()


def until_heartbeats(events: Events, count: int) -> list[str]:
    """Return the types of the other frames that arrive before so many heartbeats."""
    types: list[str] = []
    while types.count("heartbeat") < count:
        types.append(events.data()["type"])
    return [each for each in types if each != "heartbeat"]


def test_her_devices_hear_of_each_change_and_get_heartbeats_in_between(town: Town) -> None:
    walk = town.walk()
    town.notify(walk.person, "raised")
    journey = {"journey_id": walk.journey_id}
    contact = {"name": "Mum", "channel": "sms", "address": "+442079460001", "from_name": "Zoe"}
    changes: dict[str, dict[str, object]] = {
        "watch_journey": {**journey},
        "continue_walk": {**journey, "device_id": str(uuid.uuid4())},
        "share_journey": {**journey},
        "add_contact": {**contact, "contact_id": str(uuid.uuid4())},
        "raise_sos": {},
    }
    topic = f"user:{walk.person}"
    with stream(town.api, topic, walk.headers, changes="true", heartbeat="2") as events:
        assert "alert" not in until_heartbeats(events, 2)
        town.share(town.walk())
        assert until_heartbeats(events, 1) == []
        for function, arguments in changes.items():
            call(town, walk, function, **arguments)
            while (frame := events.data()) == {"type": "heartbeat"}:
                pass
            assert frame == {"type": "changed"}, function
            until_heartbeats(events, 1)


@pytest.mark.parametrize(
    ("topic", "query", "status", "code"),
    [
        ("user:{walk.person}", {"heartbeat": "0"}, 400, "SR018"),
        ("user:{walk.person}", {"heartbeat": "often"}, 400, "SR018"),
        ("journey:{walk.journey_id}", {"changes": "true"}, 400, "SR018"),
        ("user:{walk.journey_id}", {"changes": "true"}, 404, "SR002"),
    ],
)
def test_a_wrong_request_is_refused(
    town: Town, topic: str, query: dict[str, str], status: int, code: str
) -> None:
    walk = town.walk()
    params = {"topic": topic.format(walk=walk), **query}
    answer = httpx.get(f"{town.api.url}/live/events", params=params, headers=walk.headers)
    assert_error(answer, status, code)


def test_open_streams_leave_connections_for_an_sos(town: Town) -> None:
    api, walk = town.run("api", SAFEROUTE_API_CONNECTIONS="8"), town.walk()
    topic = f"user:{walk.person}"
    with ExitStack() as streams:
        for _ in range(4):
            streams.enter_context(stream(api, topic, walk.headers))
        url, query = f"{api.url}/live/events", {"topic": topic}
        with httpx.stream("GET", url, params=query, headers=walk.headers) as further:
            assert further.status_code == 503
        assert httpx.post(api.rpc("raise_sos"), json={}, headers=walk.headers).is_success
