"""A call that arrives twice or late undoes nothing, and still counts."""

from http.server import BaseHTTPRequestHandler
from typing import Any

import httpx
import pytest

from tests.contract.clients.cast import HERE, TRIP, Cast
from tests.contract.clients.repeats import BY_CONTACT, CASES, NEEDS_ITS_KEY, WITHOUT_CASE
from tests.contract.story import minutes_ago, new_id
from tests.support.answers import assert_error
from tests.support.http_server import serve_http
from tests.support.nginx import running_gateway
from tests.support.served_town import Town
from tests.support.serving import Api

WRONG_CODES = "select wrong_codes from core.alert_settings where user_id = %s"


def her_rows(cast: Cast) -> dict[str, Any]:
    """Return the walker's rows in every table with personal data, except the stored responses."""
    query = cast.town.one(
        """
        select string_agg(format(
            'select %%L, array_agg(t::text order by t::text) from %%s as t where %%I = %%L',
            relation, relation, user_column, %s::text), ' union all ')
        from core.user_data where relation::text !~ 'idempotency_keys'
    """,
        cast.user_id,
    )
    return dict(cast.town.database.execute(query).fetchall())


def new_key() -> dict[str, str]:
    return {"Idempotency-Key": new_id()}


def test_every_write_has_a_case_or_a_reason(town: Town) -> None:
    names = town.one("""
        select array_agg(proname::text) from pg_proc
        where provolatile = 'v' and pronamespace = 'api'::regnamespace
    """)
    assert set(names) == {*CASES, *" ".join(WITHOUT_CASE.values()).split()}, "edit repeats.py"


@pytest.mark.parametrize(
    ("name", "has_key"),
    [(n, key) for n in CASES for key in (True, False) if key or n not in NEEDS_ITS_KEY],
)
def test_a_late_duplicate_changes_nothing(cast: Cast, name: str, has_key: bool) -> None:
    steps = CASES[name](cast)
    given = next(steps)
    others = dict.fromkeys(BY_CONTACT, cast.him) | {"decide_incidents": cast.operator}
    headers = others.get(
        name, {} if given.keys() & {"token", "endpoint_id"} == {"token"} else cast.her
    )
    headers = headers | (new_key() if has_key else {})
    first = cast.post(name, given, headers)
    assert first.is_success, first.text
    next(steps, None)
    before = her_rows(cast)
    for _ in range(2):
        again = cast.post(name, given, headers)
        assert again.is_success or again.json()["code"] in ("SR003", "SR083"), again.text
    after = her_rows(cast)
    if not has_key:
        # The ledger records that an answer was out of date.
        del before["core.alert_events"], after["core.alert_events"]
    assert after == before


def test_an_overtaken_change_is_answered_with_the_present_state(cast: Cast) -> None:
    place = {"place_id": cast.id, **HERE}
    for name in ("Home", "Home", "Work"):
        assert "repeat_notice" not in cast.call("save_place", **place, name=name)
    again = cast.post("save_place", {**place, "name": "Home"}, cast.her)
    assert (again.json()["name"], again.headers["Repeat-Ignored"]) == ("Work", "true")
    assert "Idempotency-Key" in again.json()["repeat_notice"]
    assert cast.post("save_place", {**place, "name": "Home"}, cast.her | new_key()).is_success
    assert [each["name"] for each in cast.call("my_places")] == ["Home"]


def test_a_late_repeat_does_not_bring_a_deleted_place_back(cast: Cast) -> None:
    place = {"place_id": cast.id, "name": "Refuge", **HERE}
    cast.call("save_place", **place)
    cast.call("remove_place", place_id=cast.id)
    cast.call("save_place", **place)
    assert cast.call("my_places") == []


def test_a_contacts_response_is_not_stored_and_ends_with_their_consent(cast: Cast) -> None:
    link, key = cast.link_to(cast.alert, cast.id), new_key()
    for _ in range(2):
        assert cast.post("acknowledge_by_link", link, key).json()["state"] == "acknowledged"
    stored = "select body from core.idempotency_keys where idempotency_key = %s"
    assert cast.town.one(stored, *key.values()) is None
    assert cast.post("acknowledge_by_link", {"token": "other"}, key).json()["code"] == "SR054"
    cast.call("remove_contact", contact_id=cast.id)
    assert cast.post("acknowledge_by_link", link, key).json()["code"] == "SR054"


@pytest.mark.parametrize(
    "name", ["end_all_alerts", "cancel_sos", "resolve_alert", "end_journey", "check_in_by_link"]
)
def test_a_repeated_wrong_code_counts_once(cast: Cast, name: str) -> None:
    cast.call("set_alert_settings", cancel_code="1111")
    home = {**cast.warning, "answer": "home"}
    others = {"end_all_alerts": {}, "end_journey": cast.walk, "check_in_by_link": home}
    given = others.get(name, cast.alert)
    keys = [new_key() | ({} if given is home else cast.her) for _ in range(2)]
    for key in keys * 3:
        assert cast.post(name, {**given, "code": "0000"}, key).json()["code"] == "SR093"
    assert cast.town.one(WRONG_CODES, cast.user_id) == 2
    assert cast.post(name, {**given, "code": "1111"}, keys[0]).is_success


def test_a_repeated_wrong_code_of_an_invitation_counts_once(cast: Cast) -> None:
    cast.call("add_contact", **cast.new_contact())
    for headers in [cast.her | new_key()] * 2:
        cast.post("verify_contact", {"contact_id": cast.id, "code": "x"}, headers)
    assert cast.town.one("select code_tries from core.contacts where contact_id = %s", cast.id) == 1


def test_the_gateways_retry_counts_a_wrong_code_once(cast: Cast, process: Api) -> None:
    lost = []

    class LosesResponses(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            lost.append(
                httpx.post(process.url + self.path, content=body, headers=dict(self.headers))
            )

    cast.call("set_alert_settings", cancel_code="1111")
    with (
        serve_http(LosesResponses) as lane,
        running_gateway(
            [httpx.URL(process.url).port], lanes=(lane.removeprefix("http://"),)
        ) as front,
    ):
        answer = httpx.post(
            f"{front.url}/rpc/end_all_alerts", json={"code": "0000"}, headers=cast.her
        )
    assert [each.json()["code"] for each in (*lost, answer)] == ["SR093"] * 2
    assert cast.town.one(WRONG_CODES, cast.user_id) == 1


def test_a_call_with_a_key_is_compressed(cast: Cast) -> None:
    assert cast.post("safe_routes", TRIP, new_key()).headers["content-encoding"] == "gzip"


@pytest.mark.parametrize("name", ["watch_journey", "extend_watch", "set_ride"])
def test_a_deadline_that_has_passed_on_the_way_leads_to_a_warning(cast: Cast, name: str) -> None:
    cast.call("start_journey", journey_id=cast.id, started_at=minutes_ago(90), **TRIP)
    is_new = name == "watch_journey"
    given = {"journey_id": cast.id, "starts_at": minutes_ago(90)} if is_new else cast.walk
    cast.call(name, **given, expected_at=minutes_ago(60))
    for minutes in (0, 1, 4):
        cast.town.one("select core.sweep_journeys(%s, 1000)", minutes_ago(-minutes))
        watch = cast.call("my_watch", journey_id=cast.id)
        assert (watch["state"], watch["reason"]) == ("late", "overdue")


@pytest.mark.parametrize(
    "doubt", [None, "code", "open alert", "later press", "no time", "stranger"]
)
def test_a_cancellation_that_overtakes_its_sos_counts_unless_in_doubt(
    cast: Cast, doubt: str | None
) -> None:
    assert cast.invitation
    if doubt == "code":
        cast.call("set_alert_settings", cancel_code="1111")
    if doubt == "open alert":
        cast.press()
    sender = cast.him if doubt == "stranger" else cast.her
    assert_error(cast.post("cancel_sos", {"alert_id": cast.id}, sender), 404, "SR090")
    pressed = {"later press": minutes_ago(0), "no time": None}.get(doubt, minutes_ago(1))
    for _ in range(2):
        alert = cast.call("raise_sos", alert_id=cast.id, raised_at=pressed)
        assert alert["state"] == ("active" if doubt else "cancelled")
    cast.town.one("select core.escalate(1000)")
    assert bool(cast.post("alerts_since", {}, cast.him).json()["alerts"]) == bool(doubt)


def test_an_arrival_that_an_sos_has_overtaken_is_no_good_news(cast: Cast) -> None:
    """The whole walk has waited on the phone, so the alert does not know its journey."""
    assert cast.alert
    cast.call("watch_journey", **cast.walk, tell_arrival=True)
    home = {"lon": TRIP["to_lon"], "lat": TRIP["to_lat"], "recorded_at": minutes_ago(0)}
    cast.call("record_points", **cast.walk, points=[home])
    cast.call("end_journey", **cast.walk, arrived=True)
    assert cast.call("my_watch", **cast.walk)["told"] == "nothing"
