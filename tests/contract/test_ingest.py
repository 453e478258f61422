"""Tests group commit, which stores the positions of many requests in one transaction.

Every caller must get the same result as if their request had been committed separately.
"""

import asyncio
import contextlib
import datetime
import json
import random
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import httpx
import psycopg
import pytest

from tests.support.answers import assert_error
from tests.support.lines import Line, at_once, lines
from tests.support.postgres import Primary
from tests.support.queries import scalar
from tests.support.serving import Api, bearer, serve
from tests.support.walks import ALONE, LAT, LON, Walk, at, point, start

GONE_DAYS = 20
"""The `gap` fixture drops the partition of the day this many days ago."""


def stored(database: psycopg.Connection, walk: Walk) -> int:
    query = "select count(*) from core.journey_points where journey_id = %s"
    return scalar(database, query, [walk.journey_id])


@pytest.fixture(scope="module")
def gap(database: psycopg.Connection) -> None:
    """Drop one day's partition."""
    row = database.execute(
        "select period::text from core.periods('core.journey_points')"
        " where lower_bound = date_trunc('day', now(), 'UTC') - %s * interval '1 day'",
        [GONE_DAYS],
    ).fetchone()
    assert row is not None
    database.execute(f"drop table {row[0]}")


async def post(api: Api, *calls: tuple[Walk, bytes]) -> list[httpx.Response]:
    """Send the calls concurrently, and return their responses."""
    return await at_once(api.url, "record_points", [(body, walk.headers) for walk, body in calls])


def single(walk: Walk) -> tuple[Walk, bytes]:
    """Return a call with one valid point."""
    return walk, walk.body(json.dumps([point()]))


def kinds(random: random.Random, sent: list[str]) -> Iterator[str]:
    """Yield JSON texts for the `points` argument that cover many valid and invalid cases."""
    same = json.dumps(point())
    yield json.dumps([point()])
    yield json.dumps([point() for _ in range(5)])
    yield f"[{same},{same}]"
    yield from random.sample(sent, min(2, len(sent)))
    yield json.dumps([point(speed_mps=-1, accuracy_m=1e9, battery_pct=101), point(speed_mps=1.5)])
    yield json.dumps([point(lat=LAT + 2.6), point(lon=LON - 2.6)])
    for extra in (
        {"lon": "west"},
        {"lon": str(LON), "lat": "38.9"},
        {"lon": "NaN"},
        {"lon": None},
        {"lon": 500},
        {"lat": 90.0001},
        {"lat": LAT + 3},
        {"lon": LAT, "lat": LON},
        {"speed_mps": "fast"},
        {"battery_pct": [1]},
        {"recorded_at": None},
        {"recorded_at": 1795431600},
        {"recorded_at": "2026-13-45T00:00:00Z"},
        {"recorded_at": at()[:-1]},
        {"recorded_at": at()[:-1] + "+00:00"},
        {"recorded_at": at().replace("T", " ")},
        {"recorded_at": at(days=40)},
        {"recorded_at": at(days=-1)},
        {"recorded_at": at(days=GONE_DAYS)},
        {"note": "\0"},
        {"note": "\ud800"},
    ):
        yield json.dumps([point(**extra)])
        yield json.dumps([point(), point(**extra)])
    yield json.dumps([point()]).replace(str(LAT), "1e999")
    yield json.dumps([point()]).replace(str(LAT), "38.90000000000000000000001")
    yield from ("null", "[]", "{}", '"many"', "[7]", "[[]]", "[null]", "7")


def kept(database: psycopg.Connection, walk: Walk) -> list[object]:
    """Return everything that is stored for a journey, without its ids."""
    return [
        database.execute(query, [walk.journey_id]).fetchall()
        for query in (
            "select recorded_at, cell, geom::text, speed_mps, accuracy_m, battery_pct"
            " from core.journey_points where journey_id = %s order by 1, 2",
            "select reason, point::text, recorded_at from core.point_quarantine"
            " where journey_id = %s order by digest",
            "select points_from, points_until, (select array_agg(c order by c) from unnest(cells)"
            " as c) from core.journeys where journey_id = %s",
        )
    ]


@pytest.mark.usefixtures("gap")
async def test_grouped_calls_respond_and_store_the_same_as_separate_calls(
    database: psycopg.Connection, api: Api
) -> None:
    chance = random.Random(4)
    pairs = [(Walk(), Walk()) for _ in range(40)]
    start(database, [walk for pair in pairs for walk in pair])
    sent: dict[str, list[str]] = {together.journey_id: [] for together, _ in pairs}
    seen: set[str] = set()
    for _ in range(8):
        calls = [chance.choice(list(kinds(chance, sent[walk.journey_id]))) for walk, _ in pairs]
        answers = await post(
            api,
            *((walk, walk.body(points)) for (walk, _), points in zip(pairs, calls, strict=True)),
            *((w, w.body(points) + ALONE) for (_, w), points in zip(pairs, calls, strict=True)),
        )
        for number, ((together, alone), points) in enumerate(zip(pairs, calls, strict=True)):
            one, other = answers[number], answers[number + len(pairs)]
            assert one.status_code == other.status_code, points
            text = one.text.replace(together.journey_id, "the journey")
            assert text == other.text.replace(alone.journey_id, "the journey"), points
            seen.add(text)
            sent[together.journey_id].append(points)
    for together, alone in pairs:
        assert kept(database, together) == kept(database, alone)
    reasons = ("unreadable", "time", "position", "far", "period", "SR019", "SR020")
    assert all(any(reason in answer for answer in seen) for reason in reasons)


async def test_200_people_can_post_at_once(database: psycopg.Connection, api: Api) -> None:
    walks = [Walk() for _ in range(200)]
    start(database, walks)
    for _ in range(3):
        answers = await post(api, *map(single, walks))
        assert {answer.text for answer in answers} == {
            '{"accepted" : 1, "duplicates" : 0, "quarantined" : []}'
        }
    assert {stored(database, walk) for walk in walks} == {3}


async def test_nobody_adds_to_the_journey_of_somebody_else(
    database: psycopg.Connection, api: Api
) -> None:
    walks = [Walk() for _ in range(50)]
    start(database, walks)
    thieves = [Walk(walk.journey_id) for walk in walks]
    answers = await post(api, *map(single, walks + thieves))
    for answer in answers[:50]:
        assert answer.json()["accepted"] == 1
    for answer in answers[50:]:
        assert_error(answer, 404, "SR002")
    assert {stored(database, walk) for walk in walks} == {1}


async def test_points_after_the_end_are_quarantined(database: psycopg.Connection, api: Api) -> None:
    walk = Walk()
    start(database, [walk], at(hours=3))
    early, late = (walk.body(json.dumps([point(at(hours=hours))])) for hours in (4, 2))
    answers = await post(api, (walk, early), (walk, late))
    assert answers[0].json() == {"accepted": 1, "duplicates": 0, "quarantined": []}
    assert answers[1].json()["quarantined"] == [{"index": 0, "reason": "ended"}]


@pytest.mark.parametrize("sub", [None, "", "nobody", "{a}"])
async def test_a_token_without_a_valid_user_id_gets_the_same_error_as_without_grouping(
    api: Api, sub: str | None
) -> None:
    body = Walk().body(json.dumps([point()]))
    headers = {**bearer(sub=sub), "Content-Type": "application/json"}
    one, other = await at_once(api.url, "record_points", [(body, headers), (body + ALONE, headers)])
    assert one.status_code == other.status_code >= 400
    assert one.text == other.text


async def test_erasing_an_account_delays_and_rejects_only_that_users_points(
    database: psycopg.Connection, api: Api, primary: Primary
) -> None:
    erased, *others = [Walk() for _ in range(30)]
    start(database, [erased, *others])
    with psycopg.connect(primary.conninfo("contract")) as connection:
        connection.execute("select core.begin_erasure(%s)", [erased.person])
        async with lines(api.url, 1) as [line]:
            body = erased.body(json.dumps([point()]))
            waiting = asyncio.create_task(line.post("record_points", body, erased.headers))
            for _ in range(3):
                answers = await post(api, *map(single, others))
                assert {answer.status_code for answer in answers} == {200}
            assert not waiting.done()
            connection.commit()
            assert_error(await waiting, 404, "SR002")
    assert stored(database, erased) == 0


@pytest.mark.servers
async def test_acknowledged_points_survive_a_killed_api(
    database: psycopg.Connection, primary: Primary
) -> None:
    walks = [Walk() for _ in range(60)]
    start(database, walks)
    acknowledged = dict.fromkeys((walk.journey_id for walk in walks), 0)
    enough = asyncio.Event()

    async def follow(line: Line, walk: Walk) -> None:
        with contextlib.suppress(httpx.ReadError):
            while True:
                _, body = single(walk)
                answer = await line.post("record_points", body, walk.headers)
                acknowledged[walk.journey_id] += answer.json()["accepted"]
                if sum(acknowledged.values()) > 1000:
                    enough.set()

    with serve([primary.port], "contract", primary.password) as api:
        async with lines(api.url, len(walks)) as opened:
            following = [
                asyncio.create_task(follow(line, walk))
                for line, walk in zip(opened, walks, strict=True)
            ]
            await enough.wait()
            api.process.kill()
            await asyncio.gather(*following)
    for walk in walks:
        assert acknowledged[walk.journey_id] <= stored(database, walk)


async def test_two_processes_may_store_the_same_points_in_opposite_order(
    database: psycopg.Connection, primary: Primary, api: Api
) -> None:
    walks = [Walk() for _ in range(30)]
    start(database, walks)
    deadlocks = "select deadlocks from pg_stat_database where datname = current_database()"
    before = database.execute(deadlocks).fetchone()
    # Each request uses a different day and geohash cell, so each also has to update the journey's
    # row.
    calls = [
        (walk, walk.body(json.dumps([point(at(days=day), lat=LAT + day / 10)])))
        for day in range(1, 12)
        for walk in walks
    ]
    with serve([primary.port], "contract", primary.password) as second:
        answers = await asyncio.gather(post(api, *calls), post(second, *calls[::-1]))
    both = [answer for each in answers for answer in each]
    assert {answer.status_code for answer in both} == {200}
    assert sum(answer.json()["accepted"] for answer in both) == len(calls)
    assert database.execute(deadlocks).fetchone() == before
    for walk in walks:
        assert stored(database, walk) == 11
        row: Any = database.execute(
            "select cardinality(cells), points_until - points_from >= interval '11 days'"
            " from core.journeys where journey_id = %s",
            [walk.journey_id],
        ).fetchone()
        assert row == (11, True)


@pytest.mark.parametrize("are_same", [True, False])
def test_batches_in_different_orders_do_not_deadlock(
    database: psycopg.Connection, primary: Primary, are_same: bool
) -> None:
    walks = [Walk() for _ in range(30)]
    start(database, walks)
    moments = [at(days=1 + number % 12, hours=3 * (number // 12)) for number in range(30)]
    together = threading.Barrier(2)

    def store(speed: int) -> int:
        chance, accepted = random.Random(speed), 0
        conninfo = f"{primary.conninfo('contract')} user=authenticator"
        with psycopg.connect(conninfo, autocommit=True) as connection:
            for number, moment in enumerate(moments):
                # Move north in each iteration, so that every journey gains a new geohash cell.
                lat = LAT + number / 20
                # Two uploads with the same lag would look like a wrong clock.
                later = datetime.timedelta(minutes=0 if are_same else speed)
                recorded_at = (datetime.datetime.fromisoformat(moment) + later).isoformat()
                points = json.dumps([point(recorded_at, lat=lat)])
                shuffled = chance.sample(walks, len(walks))
                bodies = b",".join(walk.body(points) for walk in shuffled).decode()
                together.wait(30)
                row: Any = connection.execute(
                    "select core.record_points_together(%s::uuid[], %s::json)",
                    [[walk.person for walk in shuffled], f"[{bodies}]"],
                ).fetchone()
                # The result is null for a call that has only duplicates.
                accepted += sum(json.loads(answer)["accepted"] for answer in row[0] if answer)
        return accepted

    with ThreadPoolExecutor() as threads:
        accepted = sum(threads.map(store, (1, 2)))
    assert accepted == len(walks) * len(moments) * (1 if are_same else 2)


async def test_a_batch_sent_twice_in_opposite_orders_is_stored_once(
    database: psycopg.Connection, api: Api
) -> None:
    walks = [Walk() for _ in range(4)]
    start(database, walks)
    for _ in range(4):
        points = [point(at(days=1 + n % 3), lat=LAT + n / 1000) for n in range(2000)]
        answers = await post(
            api,
            *((walk, walk.body(json.dumps(points))) for walk in walks),
            *((walk, walk.body(json.dumps(points[::-1]))) for walk in walks),
        )
        assert [answer.status_code for answer in answers] == [200] * 8
        assert sum(answer.json()["accepted"] for answer in answers) == 4 * 2000
