"""Tracker apps on `/track`: whole walks that a friend sees live, SOS calls, and bad input."""

import base64
import json
import re
import subprocess
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import httpx
import pytest

from tests.contract.live.conftest import Town, befriend, token
from tests.support import tracker_apps as apps
from tests.support.serving import bearer
from tests.support.tracker_apps import APPS, Fix
from tests.support.waiting import eventually
from tests.support.walks import LAT, LON

MANUAL = Path(__file__).parents[3] / "docs/reference/trackers.md"


def fixes(count, minutes_ago=20, every_s=30):
    """Return the GPS fixes of a walk to the east, at 1.4 m/s with one fix every 30 s."""
    first = datetime.now(UTC).replace(microsecond=0) - timedelta(minutes=minutes_ago)
    return [
        Fix(first + timedelta(seconds=every_s * number), round(LON + 0.00048 * number, 6), LAT)
        for number in range(count)
    ]


@dataclass
class Walker:
    town: Town
    client: httpx.Client
    person: str

    def __post_init__(self):
        self.tracker = self.call("add_tracker", tracker_id=str(uuid.uuid4()), name="Phone")
        self.key = self.tracker["key"]

    def call(self, function, /, **arguments):
        headers = bearer(sub=self.person)
        answer = self.client.post(f"/rpc/{function}", json=arguments, headers=headers)
        assert answer.is_success, answer.text
        return answer.json() if answer.content else None

    def start(self):
        journey_id = str(uuid.uuid4())
        started_at = (datetime.now(UTC) - timedelta(minutes=20)).isoformat()
        self.call(
            "start_journey",
            journey_id=journey_id,
            from_lon=LON,
            from_lat=LAT,
            started_at=started_at,
        )
        return journey_id

    def rows(self, query):
        return self.town.database.execute(query, {"person": self.person}).fetchall()

    def stored(self):
        """Return the stored positions, and check that none is in quarantine."""
        assert not self.rows("select from core.point_quarantine where user_id = %(person)s")
        return [
            Fix(*row)
            for row in self.rows(
                "select recorded_at, st_x(geom), st_y(geom) from core.journey_points"
                " where user_id = %(person)s order by recorded_at"
            )
        ]

    def alerts(self):
        return self.rows(
            "select journey_id::text, st_x(geom) from core.alerts where user_id = %(person)s"
        )

    def last_result(self):
        return self.call("my_trackers")[0]["last_result"]


@pytest.fixture(scope="module")
def client(town):
    with httpx.Client(base_url=town.api.url) as connected:
        yield connected


@pytest.fixture
def walker(town, client, person):
    return Walker(town, client, person)


def next_position(friend):
    while (message := friend.next())["type"] != "position":
        pass
    return Fix(datetime.fromisoformat(message["recorded_at"]), message["lon"], message["lat"])


@pytest.mark.parametrize("name", APPS)
def test_a_friend_sees_a_whole_walk_live(name, walker, client, join):
    app, key, walk = APPS[name], walker.key, fixes(30)
    [at_work], [at_home] = fixes(1, minutes_ago=90), fixes(1, minutes_ago=0)
    app.send(client, key, at_work)
    assert walker.last_result() == "no_walk"

    journey_id = walker.start()
    link = walker.call("share_journey", journey_id=journey_id)["link"]
    # Backdate the link, because it shows only positions recorded after its creation and this walk
    # lies in the past.
    walker.rows(
        "update core.journey_shares set created_at = created_at - interval '21 minutes'"
        " where user_id = %(person)s returning 1"
    )
    friend = join(headers={"Authorization": f"Bearer {link.partition('#')[2]}"})
    friend.next()
    friend.watch(f"journey:{journey_id}")
    app.send(client, key, at_work)  # The response was lost, so the app resends this fix.
    for number, fix in enumerate(walk[:10]):
        app.send(client, key, fix)
        assert next_position(friend) == fix
        if number % 3 == 0:
            app.send(client, key, fix)

    # Five minutes without a network; then the app empties its queue.
    if name == "overland":
        for batch in (walk[10:13], walk[10:13], walk[13:16]):
            app.send(client, key, *batch, current=walk[19])
        assert next_position(friend) == walk[19]
        app.send(client, key, *walk[16:20])
    else:
        for fix in walk[10:20]:
            app.send(client, key, fix)
        assert [next_position(friend) for _ in range(10)] == walk[10:20]

    # A position that arrives late is added to the track, but does not replace the walker's current
    # position.
    for fix in (walk[21], walk[20], *walk[22:]):
        app.send(client, key, fix)
    assert [next_position(friend) for _ in range(9)] == walk[21:]
    assert walker.last_result() == "walk"

    walker.call("end_journey", journey_id=journey_id)
    app.send(client, key, at_home)
    assert walker.stored() == walk
    assert walker.rows(
        "select distinct speed_mps, accuracy_m, battery_pct from core.journey_points"
        " where user_id = %(person)s"
    ) == [(1.39, 8, 71)]


def test_concurrent_messages_from_several_trackers_are_stored_in_the_right_walks(town, client):
    walkers = [Walker(town, client, str(uuid.uuid4())) for _ in range(6)]
    for walker in walkers[:4]:
        walker.start()
    walk = fixes(8)
    keys = [*(walker.key for walker in walkers), "x" * 43]
    requests = [apps.traccar_form(key, fix) for fix in walk for key in keys for _ in range(2)]
    with ThreadPoolExecutor(14) as threads:
        statuses = list(threads.map(lambda request: client.post(**request).status_code, requests))
    assert statuses == ([200] * 12 + [401] * 2) * 8
    assert [walker.stored() for walker in walkers] == [walk] * 4 + [[]] * 2


@pytest.mark.parametrize("name", ["traccar_query", "traccar_json", "traccar_form"])
def test_a_repeated_sos_without_a_walk_raises_only_one_alert(name, town, walker, client, join):
    contact = str(uuid.uuid4())
    befriend(town, walker.person, contact)
    friend = join(contact)
    friend.next()
    friend.watch(f"user:{contact}")
    walker.call("add_device", endpoint_id=str(uuid.uuid4()), token="phone:APA91b")
    [fix] = fixes(1, minutes_ago=0)
    for _ in range(3):
        APPS[name].send(client, walker.key, fix, alarm="sos")
    assert friend.next()["type"] == "alert"
    assert walker.alerts() == [(None, fix.lon)]
    confirmations = "select template from core.outbound_messages where user_id = %(person)s"
    eventually(lambda: walker.rows(confirmations) == [("sos_received",)])
    assert walker.stored() == []


def test_positions_are_rate_limited_and_an_sos_is_not(town, walker, client):
    journey_id = walker.start()
    walk = fixes(3)
    APPS["owntracks"].send(client, walker.key, walk[0])
    limit = "update core.rate_limits set amount = %s where class = 'trackers'"
    town.database.execute(limit, [1])
    try:
        eventually(lambda: client.post(**apps.owntracks(walker.key, walk[0])).status_code != 200)
        later = client.post(**apps.owntracks(walker.key, walk[1]))
        assert (later.status_code, later.json()["code"]) == (503, "SR066")
        assert int(later.headers["retry-after"]) >= 1
        APPS["traccar_form"].send(client, walker.key, walk[2], alarm="sos")
    finally:
        town.database.execute(limit, [1_000_000])
        eventually(lambda: client.post(**apps.owntracks(walker.key, walk[0])).status_code == 200)
    assert walker.alerts() == [(journey_id, walk[2].lon)]
    eventually(lambda: walker.stored() == [walk[0], walk[2]])


@pytest.mark.parametrize("name", APPS)
def test_a_revoked_or_unknown_key_is_refused_and_never_logged(name, town, walker, client):
    walker.start()
    [fix] = fixes(1)
    APPS[name].send(client, walker.key, *fixes(1, minutes_ago=90))
    walker.call("remove_tracker", tracker_id=walker.tracker["tracker_id"])
    for key in (walker.key, "x" * 43, "12345678"):
        for request in (APPS[name].request(key, fix), apps.traccar_form(key, fix, alarm="sos")):
            answer = client.post(**request)
            assert (answer.status_code, answer.json()["code"]) == (401, "SR065")
    assert (walker.stored(), walker.alerts()) == ([], [])
    log = town.api.log.read_text()
    assert '"/track"' in log
    assert walker.key not in log


def test_a_tracker_key_is_not_a_bearer_token_and_is_not_stored_for_replay(town, walker, client):
    as_token = {"Authorization": f"Bearer {walker.key}"}
    assert client.post("/rpc/my_journeys", headers=as_token).status_code == 401
    arguments = {"tracker_id": str(uuid.uuid4()), "name": "Watch"}
    headers = {**bearer(sub=walker.person), "Idempotency-Key": "one"}
    first, again = (client.post("/rpc/add_tracker", json=arguments, headers=headers) for _ in "12")
    assert ("key" in first.json(), "key" in again.json()) == (True, False)
    kept = walker.rows("select body from core.idempotency_keys where caller_id = %(person)s")
    assert first.json()["key"] not in str(kept)


@pytest.mark.parametrize(
    ("body", "result"),
    [
        (b"", "no_position"),
        (b'{"_type":"status","iOS":{}}', "no_position"),
        (b'{"_type":"waypoint","lat":38.9,"lon":-77.03,"tst":%(now)d}', "no_position"),
        (b'{"_type":"location","tst":%(now)d}', "no_position"),
        (b"timestamp=%(now)d&batt=50", "no_position"),
        (b'{"location":{"event":"heartbeat"}}', "no_position"),
        (b"timestamp=%(now)d&latitude=38.9&longitude=-77.03", "unreadable"),
        (b'{"_type":"encrypted","data":"AAAA"}', "unreadable"),
        (b'{"_type":"location","lat":38.9', "unreadable"),
        (b"\xff\x00", "unreadable"),
        (b"[" * 5000, "unreadable"),
    ],
    ids=lambda value: str(value[:28]),
)
def test_a_message_without_a_position_gets_200_so_the_app_does_not_resend_it(
    body, result, walker, client
):
    walker.start()
    body %= {b"now": int(datetime.now(UTC).timestamp())}
    answer = client.post("/track", content=body, headers=apps.basic(walker.key))
    assert (answer.status_code, answer.text) == (200, "[]")
    assert (walker.stored(), walker.last_result()) == ([], result)


def test_positions_queued_before_the_walk_began_are_not_added_to_it(walker, client):
    walker.start()
    yesterday, walk = fixes(1000, minutes_ago=24 * 60, every_s=60), fixes(30)
    APPS["overland"].send(client, walker.key, *yesterday)
    assert (walker.stored(), walker.last_result()) == ([], "before_walk")
    APPS["overland"].send(client, walker.key, *yesterday, current=walk[-1])
    assert walker.stored() == walk[-1:]
    APPS["overland"].send(client, walker.key, *yesterday[30:], *walk)
    assert walker.stored() == walk


def test_a_list_of_positions_is_stored_and_its_sos_has_the_newest_of_them(walker, client):
    journey_id, walk = walker.start(), fixes(6, minutes_ago=3)
    batch = [apps.traccar_json(walker.key, fix)["json"]["location"] for fix in walk]
    client.post("/track", json={"device_id": walker.key, "location": batch[:3]})
    assert (walker.stored(), walker.last_result()) == (walk[:3], "walk")
    batch[3]["extras"] = {"alarm": "sos"}
    client.post("/track", json={"device_id": walker.key, "location": batch[3:]})
    assert walker.alerts() == [(journey_id, walk[5].lon)]
    eventually(lambda: walker.stored() == walk)


def test_malformed_messages_are_rejected(walker, client):
    walker.start()
    huge = client.post("/track", content=b" " * 10_000_000, headers=apps.basic(walker.key))
    assert (huge.status_code, huge.json()["code"]) == (413, "SR030")
    many = client.post(**apps.overland(walker.key, *fixes(1) * 5001))
    assert (many.status_code, many.json()["code"]) == (413, "SR017")
    assert walker.stored() == []


def test_the_set_up_links_lead_to_working_settings(walker, client):
    walker.start()
    links, walk = walker.tracker["links"], fixes(5)

    def settings_in(link):
        return {name: value for name, [value] in parse_qs(urlsplit(link).query).items()}

    def here(url):
        assert url.startswith(walker.tracker["url"])
        return "/track" + url.removeprefix(walker.tracker["url"])

    traccar = settings_in(links["traccar"])
    assert settings_in(links["traccar_qr"]) | {"url": traccar["url"]} == traccar
    client.post(**apps.traccar_form(traccar["id"], walk[0]) | {"url": here(traccar["url"])})

    owntracks = json.loads(base64.b64decode(settings_in(links["owntracks"])["inline"]))
    assert owntracks["locatorDisplacement"] == 0, "or an iPhone at rest repeats an old position"
    assert owntracks["ignoreInaccurateLocations"] == 0
    client.post(**apps.owntracks(owntracks["password"], walk[1]) | {"url": here(owntracks["url"])})

    overland = settings_in(links["overland"])
    request = apps.overland(overland["token"], walk[2]) | {"url": here(overland["url"])}
    assert client.post(**request).json()["set"]["send_interval"] == "30s"
    assert client.post(**request).json() == {"result": "ok"}

    fix = walk[3]
    client.get(
        here(links["osmand"]).format(fix.lat, fix.lon, int(fix.at.timestamp() * 1000), 8, 0, 1)
    )

    profile = client.get(here(links["gpslogger"].removeprefix("gpslogger://properties/"))).text
    gpslogger = dict(line.split("=", 1) for line in profile.splitlines())
    assert int(gpslogger["accuracy_before_logging"]) >= 5000, "or the app drops coarse fixes"
    assert gpslogger["retry_get_best_possible_accuracy"] == "true", "or it sends its first fix"
    assert 0 < int(gpslogger["retry_time"]) <= 30
    fix = walk[4]
    values = {"LAT": fix.lat, "LON": fix.lon, "TIMESTAMP": int(fix.at.timestamp())}
    body = re.sub(
        r"%([A-Z]+)", lambda name: str(values.get(name[1], 5)), gpslogger["log_customurl_body"]
    )
    client.post(here(gpslogger["log_customurl_url"]), content=body)
    assert walker.stored() == walk


def test_the_example_requests_in_the_manual_work(town, walker):
    script = "\n".join(re.findall(r"```sh\n(.*?)```", MANUAL.read_text(), re.S))
    done = subprocess.run(
        ["bash", "-euo", "pipefail", "-c", script],
        env={"PATH": "/usr/bin:/bin", "API": town.api.url, "TOKEN": token(walker.person)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    assert '"last_result" : "walk"' in done.stdout
    assert len(walker.stored()) == 4
    assert len(walker.alerts()) == 1
    assert len(walker.call("my_trackers")) == 1
