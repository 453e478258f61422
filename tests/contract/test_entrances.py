"""No odd character and no URL loses a call for help, a note or a position, at any entrance.

The entrances come from the table of routes and from the catalogue, so a new one fails here until
`entrances.py` can call for help through it, or it is listed as carrying no such call. The poll of
Twilio is in tests/integration/messaging/test_replies.py, and /live in live/test_frames.py.
"""

import json
import time
import uuid
from datetime import UTC, datetime

import httpx
import pytest

from api.app import create_app
from api.backend import Backend
from api.streams.events import Events
from common.settings import Settings
from tests.contract.entrances import JSON, ODDITIES, Oddity, Walker
from tests.contract.sent_alert import PUBLIC
from tests.fixtures import telegram, twilio, vonage
from tests.support.answers import assert_error
from tests.support.serving import serve

FUNCTIONS = ("check_in_by_link", "raise_drill", "raise_sos", "resume_by_link")
ROUTES = {
    "/rpc/{function:path}": FUNCTIONS,
    "/rest/v1/rpc/{function:path}": FUNCTIONS,
    "/track": ("tracker",),
    "/track/": ("tracker",),
    "/callbacks/twilio/sms": ("twilio",),
    "/callbacks/gateway/reply": ("gateway_json", "gateway_query"),
    "/callbacks/telegram/update": ("telegram",),
}
WITHOUT_CALLS_FOR_HELP = {
    *("/{view}", "/rest/v1/{view}", "/rpc", "/rest/v1/rpc", "/live/events", "/live/events/"),
    *("/track/gpslogger.properties", "/outside-routes"),
    *("/callbacks/twilio/status", "/callbacks/gateway/receipt"),
    "/callbacks/twilio/voice",  # It carries one key, and no text.
}
WAYS = [
    (path.replace("{function:path}", way), way) for path, ways in ROUTES.items() for way in ways
]
CAN_ALERT = """
with recursive callers (name) as (
    select unnest('{raise_alert,resume_alert}'::name[])
    union
    select p.proname from callers as c, pg_proc as p
    where p.pronamespace::regnamespace::text in ('api', 'core', 'ops')
        and strpos(p.prosrc, '.' || c.name || '(') > 0
)
select p.proname, e.help_arguments is not null or 'left_out' = any(p.proargnames)
from pg_proc as p left join core.endpoints as e on e.endpoint = p.proname
where p.pronamespace = 'api'::regnamespace and p.proname in (select name from callers)
"""
BY_LINK = """
select proname from pg_proc
where pronamespace = 'api'::regnamespace and 'token' = any(proargnames)
    and has_function_privilege('web_anon', oid, 'execute')
"""
ODD_URLS = (
    *("/", "?limit=0", "?select=nosuch", "?or=(", "?utm_source=sms&%ff", "?columns=lon"),
    *("?pgrst_scalar->>state=match.(.?){250}(a?){250}", "?pgrst_scalar->>state=like.*"),
)


@pytest.fixture(scope="module")
def client(database, primary, redis_cluster, tmp_path_factory):
    file = tmp_path_factory.mktemp("entrances") / "providers.toml"
    secret = f'callback_secret = "{vonage.CALLBACK_SECRET}"'
    file.write_text(vonage.entry("http://127.0.0.1:1", more=secret))
    settings = {
        "SAFEROUTE_PROVIDERS_FILE": str(file),
        "SAFEROUTE_PUBLIC_URL": PUBLIC,
        "SAFEROUTE_TELEGRAM_BOT_TOKEN": telegram.TOKEN,
        "SAFEROUTE_TWILIO_AUTH_TOKEN": twilio.TOKEN,
        **redis_cluster.settings,
    }
    with (
        serve(
            [primary.port], "contract", primary.password, awaits_redis=True, **settings
        ) as served,
        httpx.Client(base_url=served.url) as connected,
    ):
        yield connected


@pytest.fixture
def walker(client, database):
    return Walker(client, database)


def test_every_route_that_takes_a_body_is_tried_or_carries_no_call_for_help():
    settings = Settings(jwt_secret="a-secret-that-no-token-here-is-signed-with")
    backend = Backend(settings)
    paths = {
        route.path
        for route in create_app(settings, backend, Events(backend.live)).routes
        if "POST" in (route.methods or {"POST"}) and not route.path.startswith("/auth/")
    }
    assert paths == ROUTES.keys() | WITHOUT_CALLS_FOR_HELP


def test_every_function_that_can_alert_is_tried_and_known_to_the_api(database):
    found = dict(database.execute(CAN_ALERT).fetchall())
    assert {name for name, is_marked in found.items() if is_marked} == set(FUNCTIONS)
    # These share a function with resume_by_link, but only answer or end an alert.
    answers = {"acknowledge_alert", "acknowledge_by_link", "resolve_alert", "resolve_by_link"}
    assert found.keys() - set(FUNCTIONS) <= answers, "List it in 984_calls_for_help.sql."


@pytest.mark.parametrize(("path", "way"), WAYS)
def test_no_odd_character_loses_a_call_for_help(client, database, path, way):
    lost = {}
    for name, odd in ODDITIES.items():
        walker = Walker(client, database)
        answer = getattr(walker, f"by_{way}")(path, odd)
        if answer.status_code != 200 or not walker.is_helped():
            lost[name] = answer.text
    assert lost == {}


@pytest.mark.parametrize("function", FUNCTIONS)
def test_a_call_for_help_is_carried_out_whatever_its_url_says(client, database, function):
    lost = {}
    for ending in ODD_URLS:
        walker = Walker(client, database)
        answer = getattr(walker, f"by_{function}")(f"/rpc/{function}{ending}", Oddity())
        if answer.status_code != 200 or not walker.is_helped():
            lost[ending] = answer.text
    assert lost == {}


@pytest.mark.parametrize(
    "more", [{"as_of": "10:00"}, {"lon": "-1,99", "lat": [51]}, {"accuracy_m": 1e99}, {"note": "x"}]
)
def test_a_wrong_argument_loses_no_call_for_help_by_link(client, walker, more):
    body = {"token": walker.check_in_token(), "answer": "help", **more}
    assert client.post("/rpc/check_in_by_link", json=body).status_code == 200
    assert walker.is_helped()


def test_a_wrong_column_of_a_call_about_an_alert_is_the_callers_mistake(client):
    answer = client.post("/rpc/acknowledge_by_link?select=nosuch", json={"token": "x"})
    assert_error(answer, 400, "42703")


def test_a_call_for_help_by_link_cannot_be_a_dry_run(client, walker):
    body = {"token": walker.check_in_token(), "answer": "help"}
    answer = client.post("/rpc/check_in_by_link", json=body, headers={"prefer": "tx=rollback"})
    assert_error(answer, 400, "SR103")


@pytest.mark.parametrize(
    "message",
    [
        '{"device_id": "KEY", "location": {"extras": {"alarm": "sos"}, "coords": {"lon',
        '{"device_id": "KEY", "location": {"extras": {"alarm": "sos"}, "heading": nan}}',
        '{"device_id": "KEY", "alarm": "sos", "more": ' + "[" * 2000 + "]" * 2000 + "}",
        '{"device_id": "KEY", "_type": "location", "extras": {"alarm": "SOS"}}\0',
        "id=KEY&alarm=sos%00",
        "id=KEY&" + "x=1&" * 300 + "alarm=sos",
        "\ufeffalarm=sos&id=KEY\0",
        "id=KEY&alarm%00=sos",
    ],
    ids=["cut off", "nan", "deep", "unknown place", "NUL", "many fields", "mark", "NUL in name"],
)
def test_a_trackers_sos_counts_in_a_message_that_cannot_be_read(client, walker, message):
    key = walker.call("add_tracker", tracker_id=str(uuid.uuid4()), name="Phone")["key"]
    assert client.post("/track", content=message.replace("KEY", key)).status_code == 200
    assert walker.is_helped()


@pytest.mark.parametrize("message", ['{"device_id": "KEY", "alarm": "sos", "', "id=KEY&alarm=sos"])
def test_a_trackers_sos_counts_in_utf_16(client, walker, message):
    key = walker.call("add_tracker", tracker_id=str(uuid.uuid4()), name="Phone")["key"]
    client.post("/track", content=message.replace("KEY", key).encode("utf-16"))
    assert walker.is_helped()


def test_a_trackers_next_sos_with_the_same_old_fix_is_a_new_alert(client, walker):
    key = walker.call("add_tracker", tracker_id=str(uuid.uuid4()), name="Phone")["key"]
    sos = f"/track?id={key}&lat=51.2&lon=-1.9&timestamp={int(time.time())}&alarm=sos"
    for battery, is_new in (50, True), (50, False), (49, True):
        client.post(f"{sos}&batt={battery}")
        assert any(not each["ended_at"] for each in walker.call("my_alerts")) == is_new
        walker.call("end_all_alerts")


def test_a_tracker_that_only_quotes_an_sos_raises_none(client, walker):
    key = walker.call("add_tracker", tracker_id=str(uuid.uuid4()), name="Phone")["key"]
    message = {"_type": "waypoint", "desc": '&alarm=sos {"alarm": "sos"}'}
    assert client.post(f"/track?id={key}", json=message).status_code == 200
    assert not walker.is_helped()


def test_a_cry_in_latin_1_is_understood_and_shown_as_written(client, walker, database):
    form = {"msisdn": walker.number[1:], "messageId": uuid.uuid4().hex, "text": "Ayúdame"}
    url = f"/callbacks/gateway/reply?gateway=vonage&secret={vonage.CALLBACK_SECRET}"
    client.post(url, content=Oddity(encoding="latin-1").form(form)).raise_for_status()
    assert [alert["message"] for alert in walker.call("my_alerts")] == ["Ayúdame"]


@pytest.mark.parametrize("odd", ODDITIES.values(), ids=ODDITIES)
def test_no_odd_character_loses_a_note_or_a_position(client, walker, database, odd):
    walk, headers = walker.watched_walk(), walker.headers | JSON
    note = odd.json({"journey_id": walk, "note": f"Taxi AB12{odd.text}"})
    client.post("/rpc/set_walk_note", content=note, headers=headers).raise_for_status()
    point = {"recorded_at": datetime.now(UTC).isoformat(), "lon": -0.121, "lat": 51.5}
    body = {"journey_id": walk, "points": [point | {"speed_mps": "NUMBER", "name": odd.text}]}
    client.post("/rpc/record_points", content=odd.json(body), headers=headers).raise_for_status()
    alert = walker.call("raise_sos")
    assert alert["lon"] == -0.121
    query = "select kept_facts::text from core.alerts where alert_id = %s"
    assert "Taxi AB12" in database.execute(query, [alert["alert_id"]]).fetchone()[0]


def test_a_position_of_unknown_accuracy_counts(client, walker):
    point = {"recorded_at": datetime.now(UTC).isoformat(), "lon": -0.121, "lat": 51.5}
    body = {"journey_id": walker.watched_walk(), "points": [point | {"accuracy_m": float("nan")}]}
    client.post("/rpc/record_points", content=json.dumps(body), headers=walker.headers | JSON)
    assert walker.call("raise_sos")["lon"] == -0.121


def test_every_call_by_link_takes_at_most_4_kib(client, database):
    names = [name for (name,) in database.execute(BY_LINK)]
    assert "warning_by_link" in names
    for name in names:
        assert_error(client.post(f"/rpc/{name}", json={"token": "x" * 4096}), 413, "SR030")
