"""An SOS request raises an alert even if the app sends invalid arguments."""

import json
import uuid
from typing import Any

import httpx
import pytest

from tests.support.answers import assert_error
from tests.support.serving import bearer

FORM = "application/x-www-form-urlencoded"


def call(client: httpx.Client, body: str, path: str = "ask_for_help", **headers: str) -> Any:
    """Post a call for help, assert that it succeeds, and return the response body."""
    sent = {"Content-Type": "application/json", **bearer(sub=str(uuid.uuid4())), **headers}
    answer = client.post(f"/rpc/{path}", content=body, headers=sent)
    assert answer.status_code == 200, answer.text
    return answer.json()


@pytest.mark.parametrize(
    ("arguments", "left_out"),
    [
        ({"help_id": ""}, ["help_id"]),
        ({"help_id": "undefined", "lon": ""}, ["help_id", "lon"]),
        ({"lon": [1], "silent": {}, "note": None}, ["lon", "silent"]),
        ({"accuracy": 12, "Lon": 1, "": 1}, ["accuracy", "Lon", ""]),
        ({"pressed_at": "2026-12-16T15:30"}, ["pressed_at"]),
        ({"pressed_at": "infinite", "silent": 10**400}, ["pressed_at", "silent"]),
        ({"left_out": ["nothing"]}, []),
        ({"left_out": 7, "x": 1}, ["x"]),
    ],
)
def test_unusable_arguments_are_ignored_and_listed_in_left_out(
    client: httpx.Client, arguments: dict[str, object], left_out: list[str]
) -> None:
    answer = call(client, json.dumps({"note": "help", **arguments}))
    assert answer["left_out"] == left_out
    assert answer["note"] == arguments.get("note", "help")


def test_usable_arguments_are_kept(client: httpx.Client) -> None:
    """An argument counts as usable if PostgreSQL can convert it to the parameter's type."""
    sent = {"help_id": str(uuid.uuid4()), "lon": "1.5", "silent": "yes", "x": 1, "note": 7}
    answer = call(client, json.dumps({**sent, "pressed_at": "2026-12-16T15:30Z"}))
    assert answer == {
        **{"help_id": sent["help_id"], "lon": 1.5, "silent": True, "note": "7"},
        **{"pressed_at": "2026-12-16T15:30:00+00:00", "left_out": ["x"]},
    }


@pytest.mark.parametrize("body", ["", " ", "null", "{}"])
def test_a_call_without_arguments_is_accepted(client: httpx.Client, body: str) -> None:
    assert call(client, body) == {
        **{"help_id": None, "note": "none", "lon": 1, "silent": False},
        **{"pressed_at": None, "left_out": []},
    }


@pytest.mark.parametrize("body", ["[]", '["help"]', '"help"', "7", '{"lon": ', "help"])
def test_a_body_that_is_not_an_object_is_refused(client: httpx.Client, body: str) -> None:
    headers = {"Content-Type": "application/json", **bearer()}
    answer = client.post("/rpc/ask_for_help", content=body, headers=headers)
    assert_error(answer, 400, "PGRST102")


def test_any_content_type_or_header_is_accepted(client: httpx.Client) -> None:
    for answer in (
        call(client, "lon=2.5&note=two+words", **{"Content-Type": FORM}),
        # `curl -d` sends this content type by default.
        call(client, '{"lon": 2.5, "note": "two words"}', **{"Content-Type": FORM}),
        call(client, '{"lon": 2.5, "note": "two words"}', **{"Content-Type": "text/plain"}),
        call(client, '{"note": "two words"}', "ask_for_help?lon=2.5&note=x&select=*&limit=1"),
        call(client, '{"lon": 2.5, "note": "two words"}', Accept="text/csv", Range="1-2"),
        call(client, '\ufeff{"lon": 2.5, "note": "two words"}'),
        call(client, '{"lon": 2.5, "note": "two words"}', "ask_for_help/?columns=lon"),
        call(client, '{"lon": 2.5, "note": "two words"}', **{"X-API-Key": "sr_of_the_app"}),
        call(client, '{"lon": 2.5, "note": "two words"}', **{"Idempotency-Key": ""}),
        call(
            client,
            '{"lon": 2.5, "note": "two words"}',
            **{"Content-Profile": "public", "Prefer": "handling=strict, max-affected=1"},
        ),
    ):
        assert (answer["lon"], answer["note"], answer["left_out"]) == (2.5, "two words", [])


def test_an_sos_is_never_blocked_by_its_idempotency_key(client: httpx.Client) -> None:
    person = bearer(sub=str(uuid.uuid4()))
    assert call(client, '{"lon": 1}', **{"Idempotency-Key": "x" * 201}, **person)["lon"] == 1
    same = {"Idempotency-Key": "undefined", **person}
    for lon in (2, 3):  # The app reuses one key for different emergencies.
        assert call(client, json.dumps({"lon": lon}), **same)["lon"] == lon


@pytest.mark.parametrize(
    ("arguments", "left_out"),
    [
        ({"journey_id": ""}, ["journey_id"]),
        ({"journey_id": "undefined", "lon": "", "lat": ""}, ["journey_id", "lon", "lat"]),
        ({"lon": -1.99, "lat": 51.213, "accuracy": 12}, ["accuracy"]),
        ({"raised_at": "2026-12-16T15:30"}, ["raised_at"]),
        (
            {f"{number}{'x' * 99}": 1 for number in range(999)},
            [f"{n}{'x' * 99}"[:63] for n in range(20)],
        ),
    ],
)
def test_raise_sos_raises_one_alert_despite_unusable_arguments(
    app: httpx.Client, arguments: dict[str, object], left_out: list[str]
) -> None:
    alert = {"alert_id": str(uuid.uuid4()), "message": "help", **arguments}
    person = bearer(sub=str(uuid.uuid4()))
    first, again = (call(app, json.dumps(alert), "raise_sos", **person) for _ in range(2))
    assert (first["alert_id"], first["message"]) == (alert["alert_id"], "help")
    assert first["left_out"] == again["left_out"] == left_out
    assert first["raised_at"] == again["raised_at"]
    mine = app.post("/rpc/alerts_since", json={"seq": 0}, headers=person).json()["alerts"]
    assert {entry["alert_id"] for entry in mine} == {alert["alert_id"]}


def test_an_alert_without_an_id_gets_one(client: httpx.Client) -> None:
    for body in ("", "{}", '{"alert_id": "undefined"}'):
        assert uuid.UUID(call(client, body, "raise_sos")["alert_id"])


def test_an_sos_without_a_token_is_refused(client: httpx.Client) -> None:
    assert_error(client.post("/rpc/raise_sos", json={"lon": ""}), 401, "42501")


def test_other_functions_still_refuse_invalid_arguments(client: httpx.Client) -> None:
    for sent, status in (({"words": "x", "more": 1}, 404), ({"words": "x", "times": ""}, 400)):
        assert client.post("/rpc/echo", json=sent).status_code == status
    as_text = {"content-type": "text/plain"}
    answer = client.post("/rpc/echo", content='{"words": "x"}', headers=as_text)
    assert_error(answer, 404, "PGRST202")
