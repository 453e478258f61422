"""An SOS and a walk must not grow dearer unnoticed. Their cost follows their number of statements.

The counts include the statements inside functions and triggers. `bench/bill` measures the CPU time.
"""

import json
import uuid
from collections import Counter
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

import psycopg
import pytest

from tests.support.postgres import OPTIONS, TEMPLATE, installed_server

# Each ceiling was set about a quarter above its count, so that a small change passes.
SOS = {"call": 120, "messages": 170}
WALKS = {"calls": 1000, "uploads": 1050, "sweeps": 960}
"""The ceilings for eight walks of 15 minutes, which share their batches and sweeps."""

LON, LAT, STEP = -77.03, 38.9, 0.00006
TOTAL = "select sum(calls)::integer from pg_stat_statements(false)"
CONTACTS = """
insert into core.contacts (
    contact_id, user_id, name, from_name, channel, address, language, priority, state,
    contact_user_id
)
select gen_random_uuid(), %s, 'Ben', 'Zoe', channel, address, 'en', 1, 'accepted', account
from (
    values ('sms', '+442070000001', gen_random_uuid()), ('sms', '+442070000002', null),
        ('email', 'ben@mail.example', gen_random_uuid())
) as c (channel, address, account)
"""


@pytest.fixture(scope="module")
def counting(cluster_directory) -> Iterator[psycopg.Connection]:
    """A connection to a server with pg_stat_statements, which would slow the shared one down."""
    own, _ = installed_server(cluster_directory / "counting" / "primary")
    tracking = {"shared_preload_libraries": "pg_stat_statements", "pg_stat_statements.track": "all"}
    own.server.configure(OPTIONS | tracking | {"autovacuum": "off"})
    own.server.start()
    try:
        with psycopg.connect(own.conninfo(TEMPLATE), autocommit=True) as db:
            db.execute("create extension pg_stat_statements")
            yield db
    finally:
        own.server.stop("immediate")


class Bill:
    """Counts the statements of each step."""

    def __init__(self, db: psycopg.Connection) -> None:
        self.db = db
        self.counts: Counter[str] = Counter()

    def run(self, step: str, call: str, *values: object, user: uuid.UUID | None = None) -> Any:
        claims = json.dumps({"role": "authenticated", "sub": str(user)}) if user else ""
        self.db.execute("select set_config('request.jwt.claims', %s, false)", [claims])
        [[before]] = self.db.execute(TOTAL)
        [[result]] = self.db.execute(f"select {call}", values)
        [[after]] = self.db.execute(TOTAL)
        self.counts[step] += after - before - 1  # The first reading counts itself.
        return result

    def assert_within(self, ceilings: dict[str, int]) -> None:
        assert all(0 < self.counts[step] <= most for step, most in ceilings.items()), (
            f"The statements are {json.dumps(self.counts)}, and their ceilings are "
            f"{json.dumps(ceilings)}. If the extra work is needed, raise the ceiling in this file."
        )


def test_the_statements_of_an_sos_stay_below_their_ceiling(counting):
    bill, zoe = Bill(counting), uuid.UUID(int=100, version=4)
    counting.execute(CONTACTS, [zoe])
    bill.run("call", "api.raise_sos(%s, null, %s, %s)", zoe, LON, LAT, user=zoe)
    [[first]] = counting.execute("select delivery_id from core.alert_deliveries limit 1")
    claims = bill.run("messages", "tasks.claim_deliveries(%s)", first)
    assert sorted(claim["channel"] for claim in claims) == ["email", "sms", "sms"]
    for claim in claims:
        provider, key = claim["channel"], claim["claim_id"]
        bill.run("messages", "tasks.begin_outbound(%s, '', true, '5 s', '1 s', 1000)", provider)
        assert bill.run("messages", "tasks.note_sent(%s, %s, %s, 1)", key, provider, key)
    bill.assert_within(SOS)


def test_the_statements_of_a_walk_stay_below_their_ceiling(counting):
    bill, ids = Bill(counting), [uuid.UUID(int=n, version=4) for n in range(8)]
    began = datetime.now(UTC) - timedelta(minutes=15)
    ends = [[LON, LAT], [LON, LAT + 200 * STEP]]
    route = json.dumps({"type": "LineString", "coordinates": ends})

    def each(call: str, *values: object) -> None:
        for walker in ids:  # A walk has the id of its walker.
            bill.run("calls", call, walker, *values, user=walker)

    def at(step: int) -> datetime:
        return began + timedelta(seconds=5 * step)

    for walker in ids:
        counting.execute(CONTACTS, [walker])
    each("api.start_journey(%s, %s, %s, %s, %s, started_at => %s)", *ends[0], *ends[1], began)
    each("api.watch_journey(%s, now() + interval '1 hour', route => %s)", route)
    each("api.share_journey(%s)")
    rewind = "update core.watches set starts_at = %s, state_since = %s, next_look_at = %s"
    counting.execute(rewind, [began, began, at(3)])
    for step in range(1, 181):
        if step % 2 == 0:
            points = [
                {"lon": LON, "lat": LAT + n * STEP, "accuracy_m": 8}
                | {"recorded_at": f"{at(n):%Y-%m-%dT%H:%M:%S.%f}Z"}
                for n in (step - 1, step)
            ]
            calls = json.dumps([{"journey_id": str(walk), "points": points} for walk in ids])
            bill.run("uploads", "core.record_points_together(%s, %s)", ids, calls)
        if step % 3 == 0:
            assert not bill.run("sweeps", "tasks.sweep_journeys(%s)", at(step))["failed"]
    followed = "select from core.watches where heard_at > %s and alert_id is null"
    assert counting.execute(followed, [at(160)]).rowcount == len(ids)
    each("api.check_in(%s)")
    each("api.end_journey(%s)")
    bill.assert_within(WALKS)
