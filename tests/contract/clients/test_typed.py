"""The API accepts null for an unset argument, and UUIDs in capitals."""

from typing import Any

import httpx
from psycopg.rows import dict_row

from api.catalogue import cache
from api.catalogue.functions import Endpoint, Function
from api.rpc.plan import plan
from api.rpc.read import ParsedRequest
from tests.contract.clients.cast import HERE, TRIP, Cast
from tests.contract.story import new_id
from tests.support.answers import assert_error
from tests.support.postgres import Primary
from tests.support.serving import bearer, database_to_serve

OWN_MEANINGS = {
    ("watch_journey", "silence_after"),
    ("watch_journey", "deviation_m"),
    ("watch_journey", "battery_floor"),
    ("watch_journey", "expected_at"),
    ("watch_journey", "check_in_every"),
    ("watch_journey", "still_after"),
    ("watch_journey", "route"),
}
"""The arguments for which null differs from the default."""
FUNCTIONS = cache._FUNCTIONS.replace("$1", "%s")


def test_null_means_the_default_in_every_endpoint(primary: Primary, template: Any) -> None:
    """The API must build the same call with a null as without the argument."""
    with database_to_serve(primary, template, "nulls") as database:
        database.execute(
            "create function api.campus_hall(hall text default 'A') returns text return hall"
        )
        rows = database.cursor(row_factory=dict_row).execute(FUNCTIONS, [["api"]]).fetchall()
    passed_on = set()
    for row in rows:
        function = Function.of(row)
        endpoint, given = (
            Endpoint.of(function.name, [function], row),
            dict.fromkeys(function.required),
        )
        for name in function.types.keys() - function.required:
            if plan(endpoint, ParsedRequest({**given, name: None}, "")) != plan(
                endpoint, ParsedRequest(given, "")
            ):
                passed_on.add((function.name, name))
    assert len(rows) > 100
    assert passed_on == OWN_MEANINGS | {("campus_hall", "hall")}


def test_null_gives_a_watch_its_grace_and_still_turns_its_checks_off(cast: Cast) -> None:
    watch = cast.call("watch_journey", **cast.walk, grace=None, silence_after=None)
    assert (watch["grace"], watch["silence_after"], watch["battery_floor"]) == (
        "00:05:00",
        None,
        15,
    )


def test_null_gives_the_default_radius(cast: Cast) -> None:
    assert cast.call("crimes_near", **HERE, radius_m=None)["radius_m"] == 250


def test_null_leaves_a_silent_alert_silent(cast: Cast) -> None:
    cast.call("raise_sos", silent=True)
    assert cast.call("raise_sos", silent=None, message=None)["silent"]


def test_a_report_takes_nulls_and_capitals_in_its_parameters(cast: Cast) -> None:
    report_id, unset = new_id().upper(), {"routes": None, "with_walks": None}
    for journey_id in (cast.walk["journey_id"].upper(), cast.id):
        parameters = {"journey_id": journey_id, **unset}
        cast.call("request_report", report_id=report_id, kind="gpx", parameters=parameters)
    upper, lower = (
        httpx.get(f"{cast.town.api.url}/reports/{each}", headers=cast.her).json()
        for each in (report_id, report_id.lower())
    )
    assert upper == lower


def test_a_retry_may_change_the_case_of_its_uuids_but_of_nothing_else(cast: Cast) -> None:
    key = new_id()

    def note(spell: Any, text: str) -> httpx.Response:
        given = {"journey_id": spell(cast.walk["journey_id"]), "note": text}
        headers = {**bearer(sub=spell(cast.user_id)), "Idempotency-Key": f"note-{spell(key)}"}
        return cast.post("set_walk_note", given, headers)

    answers = [note(spell, "Red coat") for spell in (str.upper, str.lower, str.upper)]
    assert [each.headers.get("idempotency-replayed") for each in answers] == [None, "true", "true"]
    assert_error(note(str.lower, "red coat"), 422, "SR080")


def test_a_null_limit_lets_a_filter_see_the_whole_list(cast: Cast) -> None:
    for _ in range(21):
        cast.call("start_journey", journey_id=new_id(), **TRIP)
    assert len(cast.call("my_journeys", limit=None)) == 20
    assert len(cast.call("my_journeys?select=journey_id", limit=None)) == 21


def test_a_list_is_filtered_by_an_id_in_capitals(cast: Cast) -> None:
    url = f"{cast.town.api.rpc('my_journeys')}?journey_id=eq.{cast.walk['journey_id'].upper()}"
    assert len(httpx.get(url, headers=cast.her).json()) == 1
