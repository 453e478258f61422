"""Uploads of positions wait for a synchronous standby, and hold up no SOS while they do."""

import json
import uuid
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import httpx
import psycopg
import pytest

from ops.database.schema import locks
from tests.support.pair import serve_pair, set_standbys, waiting_for
from tests.support.postgres import Primary
from tests.support.serving import bearer
from tests.support.waiting import MAX_WAIT_S, eventually
from tests.support.walks import ALONE, LAT, LON, Walk, point, start

POOL = 8
Answer = Future[httpx.Response]


@dataclass
class Site:
    database: psycopg.Connection
    client: httpx.Client
    threads: ThreadPoolExecutor

    def walk(self) -> Walk:
        walk = Walk()
        start(self.database, [walk])
        recent = "update core.journeys set started_at = now() - interval '1 hour'"
        self.database.execute(f"{recent} where journey_id = %s", [walk.journey_id])
        return walk

    def call(self, walk: Walk, function: str, **arguments: Any) -> Answer:
        path, headers = f"/rpc/{function}", bearer(sub=walk.person)
        return self.threads.submit(self.client.post, path, json=arguments, headers=headers)

    def upload(self, walk: Walk, padding: bytes = b"") -> Answer:
        body = walk.body(json.dumps([point()]) + padding.decode())
        post = self.client.post
        return self.threads.submit(post, "/rpc/record_points", content=body, headers=walk.headers)

    def tracker(self, walk: Walk) -> dict[str, Any]:
        """Add a tracker, and return its message with the current position."""
        added = self.call(walk, "add_tracker", tracker_id=str(uuid.uuid4()), name="Phone")
        now = int(datetime.now(UTC).timestamp())
        return {"id": added.result().json()["key"], "lon": LON, "lat": LAT, "timestamp": now}

    def track(self, message: dict[str, Any]) -> Answer:
        return self.threads.submit(self.client.post, "/track", data=message)

    def await_commits(self, count: int) -> list[int]:
        """Wait until this many commits wait for the standby, and return their process ids."""
        eventually(lambda: len(waiting_for(self.database, "SyncRep")) == count)
        return waiting_for(self.database, "SyncRep")

    @contextmanager
    def stalled(self) -> Iterator[None]:
        set_standbys(self.database, "absent")
        try:
            yield
        finally:
            set_standbys(self.database, "")


@pytest.fixture(scope="module")
def site(cluster_directory: Path) -> Iterator[Site]:
    one_pool = {"SAFEROUTE_DATABASE_CONNECTIONS": str(POOL + 2), "SAFEROUTE_API_PROCESSES": "1"}
    with serve_pair(cluster_directory, **one_pool) as pair, ThreadPoolExecutor(32) as threads:
        where = Primary(pair.primary, pair.password).conninfo("postgres")
        with psycopg.connect(where, autocommit=True) as database:
            yield Site(database, pair.client, threads)


@pytest.mark.parametrize("way", ["in a group", "alone", "by a tracker"])
def test_positions_are_confirmed_only_with_the_standby(site: Site, way: str) -> None:
    walk = site.walk()
    message = site.tracker(walk)
    with site.stalled():
        padding = ALONE if way == "alone" else b""
        answer = site.track(message) if way == "by a tracker" else site.upload(walk, padding)
        [first] = site.await_commits(1)
        # The positions are now on the primary alone, so the API's retry must wait too.
        site.database.execute("select pg_cancel_backend(%s)", [first])
        stored = "select from core.journey_points where journey_id = %s"
        eventually(lambda: site.database.execute(stored, [walk.journey_id]).rowcount == 1)
        site.await_commits(1)
        assert not answer.done()
    assert answer.result().status_code == 200


def test_a_repeated_position_for_an_alert_waits_although_it_writes_nothing(site: Site) -> None:
    walk = Walk()
    message = site.tracker(walk)
    site.call(walk, "raise_sos").result().raise_for_status()
    site.track(message).result().raise_for_status()
    with psycopg.connect(site.database.info.dsn, password=site.database.info.password) as other:
        # An upload does not note that it has heard from a tracker whose row is locked.
        other.execute("select from core.trackers where user_id = %s for update", [walk.person])
        with site.stalled():
            again = site.track(message)
            site.await_commits(1)
            assert not again.done()
    assert again.result().status_code == 200


def test_waiting_uploads_leave_connections_for_alarms_and_other_writes(site: Site) -> None:
    walks = [site.walk() for _ in range(2 * POOL)]
    message, home = site.tracker(walks[1]), site.walk()
    with site.stalled():
        uploads = [site.upload(walk, ALONE) for walk in walks]
        site.await_commits(POOL // 2)
        others = [site.call(home, "end_journey", journey_id=home.journey_id)]
        site.await_commits(POOL // 2 + 1)
        others += [site.call(walks[0], "raise_sos"), site.track(message | {"alarm": "sos"})]
        site.await_commits(POOL // 2 + 3)
    assert [answer.result().status_code for answer in others] == [200] * 3
    # An upload that has queued for 5 s is refused, and its client sends it again.
    assert {answer.result().status_code for answer in uploads} <= {200, 503}


def test_the_sos_of_a_tracker_is_answered_while_its_last_upload_holds_its_locks(site: Site) -> None:
    walk = site.walk()
    message = site.tracker(walk)
    with site.database.transaction():
        site.database.execute("update core.trackers set last_heard_at = now()")
        assert site.track(message | {"alarm": "sos"}).result(MAX_WAIT_S).status_code == 200
        eventually(lambda: site.database.execute("select from pg_locks where not granted").rowcount)
    confirmed = "select from core.trackers where user_id = %s and confirmed_at is not null"
    eventually(lambda: site.database.execute(confirmed, [walk.person]).rowcount == 1)


@pytest.mark.parametrize("code", ["1111", "2222"], ids=["beside a hidden alert", "beside another"])
def test_an_sos_does_not_wait_for_an_upload_of_its_own_position(site: Site, code: str) -> None:
    walk = site.walk()
    message = site.tracker(walk)
    message["timestamp"] -= 5
    codes = "select core.set_alert_settings(%s, null, '2222', '1111', null)"
    site.database.execute(codes, [walk.person])
    first = site.call(walk, "raise_sos", lon=LON, lat=LAT).result().json()["alert_id"]
    if code == "1111":
        site.call(walk, "resolve_alert", alert_id=first, code=code).result().raise_for_status()
    # The first alert becomes so old that the next SOS does not join it.
    earlier = "raised_at = now() - interval '1 day', position_at = now() - interval '1 day'"
    site.database.execute(f"update core.alerts set {earlier} where alert_id = %s", [first])
    with site.stalled():
        answers = [site.track(message)]
        site.await_commits(1)
        answers.append(site.track(message | {"alarm": "sos"}))
        site.await_commits(2)
    assert [answer.result().status_code for answer in answers] == [200, 200]
    kept = "select from core.alert_positions where alert_id = %s"
    assert site.database.execute(kept, [first]).rowcount == 1


@pytest.mark.parametrize("way", ["in a group", "by a tracker"])
def test_an_upload_waits_for_a_migration_before_it_holds_a_table(site: Site, way: str) -> None:
    walk = site.walk()
    message = site.tracker(walk)
    waiting = """
    select array_agg(relation::regclass::text) from pg_locks where relation is not null
    group by pid having not bool_and(granted)
    """
    with site.database.transaction():
        locks.take(site.database, [])
        answer = site.track(message) if way == "by a tracker" else site.upload(walk)
        eventually(lambda: answer.done() or site.database.execute(waiting).rowcount)
        assert not answer.done()
        assert {tuple(held) for (held,) in site.database.execute(waiting)} == {("core.endpoints",)}
    assert answer.result().status_code == 200
