"""An event stream tells a device when to ask again, and when it need not."""

import uuid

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
