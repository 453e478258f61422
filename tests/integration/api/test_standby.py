"""Tests that every read-only function works on a standby, where reads are served."""

import json
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import psycopg
import pytest
from psycopg import sql

from ops.loading.demo import city as demo_city
from ops.loading.streets import command as osm
from tests.support.postgres import Primary, wait_for_replay

WALKER = "0192f0c1-0000-4000-8000-000000000001"
JOURNEY = "0192f0c1-0000-7000-8000-000000000002"
CONTACT = "0192f0c1-0000-7000-8000-000000000003"
REPORT = "0192f0c1-0000-7000-8000-000000000004"
ANALYSIS = "0192f0c1-0000-7000-8000-000000000006"
ALERT = "0192f0c1-0000-7000-8000-000000000005"
TOKEN = "what-follows-the-number-sign-in-the-link"
LON, LAT = demo_city.LON, demo_city.LAT
FRIDAY_NIGHT = "2026-06-05 23:30+00"
LINE = {"type": "LineString", "coordinates": [[LON, LAT], [LON + 0.01, LAT]]}

# Example arguments for every read-only function in the schema `api`. Add an entry here for each new
# read-only function.
CALLS: dict[str, dict[str, Any]] = {
    "alert_by_link": {"token": TOKEN},
    "warning_by_link": {"token": TOKEN},
    "alert_status": {"alert_id": ALERT},
    "alerts_since": {"seq": 0},
    "cities": {},
    "contact_invitation": {"token": TOKEN},
    "crimes_near": {"lon": LON, "lat": LAT, "radius_m": 1000},
    "journey_track": {"journey_id": JOURNEY},
    "incidents_to_moderate": {},
    "my_alert_settings": {},
    "my_alerts": {},
    "my_contacts": {},
    "my_places": {},
    "my_unreachable_addresses": {},
    "my_walkers": {},
    "who_can_see_me": {},
    "my_endpoints": {},
    "my_trackers": {},
    "my_incident_reports": {},
    "my_journeys": {},
    "my_shares": {"journey_id": JOURNEY},
    "my_watch": {"journey_id": JOURNEY},
    "my_watches": {},
    "local_facts": {"time_zone": "Asia/Calcutta"},
    "my_reports": {},
    "sign_up_policy": {},
    "safety_check": {},
    "reachable_safely": {"lon": LON, "lat": LAT, "at": FRIDAY_NIGHT},
    "operator_limits": {},
    "operator_partitions": {},
    "operator_queues": {},
    "operator_spending": {},
    "report_content": {"report_id": REPORT},
    "report_status": {"report_id": REPORT},
    "search_streets": {"query": "candle lane"},
    "search_places": {"query": "12 candel ln", "lon": LON, "lat": LAT},
    "place_at": {"lon": LON, "lat": LAT},
    "help_nearby": {"lon": LON, "lat": LAT, "at": FRIDAY_NIGHT},
    "risk_at": {"lon": LON, "lat": LAT, "at": FRIDAY_NIGHT},
    "route_analysis": {"analysis_id": ANALYSIS},
    "route_safety": {"route": json.dumps(LINE), "at": FRIDAY_NIGHT},
    "safe_routes": {
        "from_lon": LON - 0.01,
        "from_lat": LAT,
        "to_lon": LON + 0.01,
        "to_lat": LAT + 0.002,
        "depart_at": FRIDAY_NIGHT,
    },
    "safest_departure": {
        "from_lon": LON - 0.01,
        "from_lat": LAT,
        "to_lon": LON + 0.01,
        "to_lat": LAT + 0.002,
        "depart_at": FRIDAY_NIGHT,
    },
}


FOR_OPERATORS = ("operator_", "incidents_to_")
OF_NOW = ("operator_limits", "operator_partitions", "operator_queues")
"""Functions whose results may differ between the primary and the standby, because they depend on
the server or on the current time.
"""


def call(connection: psycopg.Connection, name: str, arguments: dict[str, Any]) -> Any:
    """Call a function as a signed-in user or as an operator, and return its result."""
    role = "web_operator" if name.startswith(FOR_OPERATORS) else "authenticated"
    named = sql.SQL(", ").join(
        sql.SQL("{} => {}").format(sql.Identifier(key), sql.Literal(value))
        for key, value in arguments.items()
    )
    with connection.transaction():
        claims = json.dumps({"role": role, "sub": WALKER})
        connection.execute("select set_config('request.jwt.claims', %s, true)", [claims])
        connection.execute("select set_config('role', %s, true)", [role])
        query = sql.SQL("select api.{}({})").format(sql.Identifier(name), named)
        return connection.execute(query).fetchone()[0]


@pytest.fixture(scope="module")
def pair(
    primary: Primary, standby: Primary, template, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[tuple[psycopg.Connection, psycopg.Connection]]:
    """Connections to a demo city with one journey in it, on the primary and on the standby."""
    streets: Path = tmp_path_factory.mktemp("demo") / "streets.osm.pbf"
    demo_city.write(demo_city.draw(1), streets)
    with primary.copy(template, "reads"):
        osm.load(primary.conninfo("reads"), streets, demo_city.NAME)
        with psycopg.connect(primary.conninfo("reads"), autocommit=True) as writer:
            call(writer, "start_journey", {"journey_id": JOURNEY, "from_lon": LON, "from_lat": LAT})
            times = writer.execute(
                "select (now() - n * interval '1 minute')::text from generate_series(1, 9) as n"
            )
            points = [
                {"recorded_at": time, "lon": LON + number / 1000, "lat": LAT}
                for number, (time,) in enumerate(times)
            ]
            call(writer, "record_points", {"journey_id": JOURNEY, "points": json.dumps(points)})
            call(writer, "share_journey", {"journey_id": JOURNEY})
            call(writer, "watch_journey", {"journey_id": JOURNEY})
            contact = {
                "contact_id": CONTACT,
                "name": "Ben",
                "channel": "email",
                "address": "ben@mail.example",
                "from_name": "Zoë",
            }
            call(writer, "add_contact", contact)
            writer.execute("update core.contact_links set digest = sha256(%s)", [TOKEN.encode()])
            writer.execute("update core.contacts set state = 'accepted'")
            writer.execute(
                """insert into core.failing_addresses (user_id, address)
                select user_id, address from core.contacts"""
            )
            call(writer, "raise_sos", {"alert_id": ALERT})
            call(writer, "add_webhook", {"endpoint_id": ALERT, "url": "https://hook.example"})
            writer.execute(
                """insert into core.alert_links (digest, alert_id, contact_id, user_id, delivery_id)
                select sha256(%s), alert_id, contact_id, user_id, delivery_id
                from core.alert_deliveries""",
                [TOKEN.encode()],
            )
            writer.execute(
                """insert into core.check_in_links (digest, user_id, journey_id, expires_at)
                select sha256(%s), user_id, journey_id, 'infinity' from core.watches""",
                [TOKEN.encode()],
            )
            call(writer, "add_tracker", {"tracker_id": ALERT, "name": "Phone"})
            call(writer, "save_place", {"place_id": ALERT, "name": "Home", "lon": LON, "lat": LAT})
            writer.execute(
                """insert into core.contacts (contact_id, user_id, name, from_name, channel,
                    address, language, priority, state, contact_user_id)
                values (%s, %s, 'Zoë', 'Ben', 'email', 'zoe@mail.example', 'en', 1, 'accepted', %s)
                """,
                [REPORT, CONTACT, WALKER],
            )
            call(writer, "request_report", {"report_id": REPORT, "kind": "export"})
            walk = {"analysis_id": ANALYSIS, "route": json.dumps(LINE), "at": FRIDAY_NIGHT}
            call(writer, "analyze_route", walk)
            incident = {"report_id": REPORT, "kind": "followed", "lon": LON, "lat": LAT}
            call(writer, "report_incident", {**incident, "occurred_at": datetime.now(UTC)})
            writer.execute("update core.reports set state = 'ready', media_type = '', content = ''")
            wait_for_replay(primary, standby)
            with psycopg.connect(standby.conninfo("reads"), autocommit=True) as reader:
                yield writer, reader


def test_every_read_only_api_function_has_example_arguments(
    pair: tuple[psycopg.Connection, psycopg.Connection],
) -> None:
    rows = pair[0].execute(
        "select proname from pg_proc"
        " where pronamespace = 'api'::regnamespace and provolatile <> 'v'"
    )
    assert sorted(name for (name,) in rows) == sorted(CALLS)


@pytest.mark.parametrize("name", CALLS)
def test_a_standby_returns_the_same_result_as_the_primary(
    pair: tuple[psycopg.Connection, psycopg.Connection], name: str
) -> None:
    writer, reader = pair
    assert reader.execute("select pg_is_in_recovery()").fetchone() == (True,)
    answer = call(reader, name, CALLS[name])
    assert answer
    on_primary = call(writer, name, CALLS[name])
    if name == "warning_by_link":
        assert on_primary.pop("as_of") != answer.pop("as_of")
    assert answer.keys() == on_primary.keys() if name in OF_NOW else answer == on_primary
