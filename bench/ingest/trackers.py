"""Compare the CPU cost of one position sent to `/track` with one sent to `record_points`.

Run it alone with `python -m bench.ingest.trackers`, which prints the result and writes no file.
"""

import datetime
import itertools
import os
import secrets
import uuid
from collections import defaultdict
from collections.abc import Callable
from statistics import median

import psycopg
import uvloop

from bench.harness.load import drive
from bench.harness.postgres import BenchServer, bench_server
from bench.harness.processes import Service, divided_cores, exact_cpu_seconds
from bench.harness.servers import bench_redis, pinned_api
from bench.ingest.posts import LAT, LON, SETTINGS, request_head
from bench.report import Result, show

PEER, TRACK = "record_points", "/track"
REQUESTS = {1: 1000, 32: 3000, 256: 4000}  # maps the number of clients to requests per round
ROUNDS = 5
PEOPLE = 1000  # `record_points` and `/track` each get this many walkers.

_FORM_HEAD = (
    "POST /track HTTP/1.1\r\nHost: 127.0.0.1\r\nUser-Agent: ktor-client\r\nAccept: */*\r\n"
    "Content-Type: application/x-www-form-urlencoded; charset=UTF-8\r\nContent-Length: "
)
_WATCHED_WALK = """
with journey as (
    insert into core.journeys (journey_id, user_id, cell, started_at, origin)
    select %(journey)s, %(person)s, st_geohash(p, 5), now() - interval '2 hours', p
    from st_point(%(lon)s, %(lat)s, 4326) as p
), watch as (
    insert into core.watches
        (journey_id, user_id, state, state_since, starts_at, grace, next_look_at)
    values (%(journey)s, %(person)s, 'active', now(), now(), '2 min', now())
)
insert into core.trackers (tracker_id, user_id, name, digest)
values (gen_random_uuid(), %(person)s, 'Phone', sha256(convert_to(%(key)s, 'UTF8')))
"""


class Walkers:
    """People who each have a watched walk and a tracker, and send one position after the other."""

    def __init__(self, link: psycopg.Connection) -> None:
        self._people = [
            {
                "person": str(uuid.uuid4()),
                "journey": str(uuid.uuid4()),
                "key": secrets.token_urlsafe(32),
            }
            for _ in range(PEOPLE)
        ]
        rows = [{**person, "lon": LON, "lat": LAT} for person in self._people]
        link.cursor().executemany(_WATCHED_WALK, rows)
        self._heads = [request_head(person["person"]) for person in self._people]
        self._numbers = itertools.count()
        self._since = datetime.datetime.now(datetime.UTC) - datetime.timedelta(hours=1)

    def by_rpc(self, _number: int) -> bytes:
        """Return an HTTP request that sends the next position to `record_points`."""
        who, at = self._next()
        body = (
            f'{{"journey_id":"{self._people[who]["journey"]}","points":[{{"recorded_at":'
            f'"{at:%Y-%m-%dT%H:%M:%SZ}","lon":{LON},"lat":{LAT},"speed_mps":1.3,"accuracy_m":5,'
            '"battery_pct":80}]}'
        )
        return f"{self._heads[who]}{len(body)}\r\n\r\n{body}".encode()

    def by_tracker(self, _number: int) -> bytes:
        """Return a request that sends the next position to `/track`, like Traccar Client 10."""
        who, at = self._next()
        body = (
            f"id={self._people[who]['key']}&lat={LAT}&lon={LON}&timestamp={at.timestamp():.0f}"
            "&accuracy=5.0&altitude=55.0&speed=2.53&bearing=12.0&batt=80&charge=false"
        )
        return f"{_FORM_HEAD}{len(body)}\r\n\r\n{body}".encode()

    def _next(self) -> tuple[int, datetime.datetime]:
        turn, who = divmod(next(self._numbers), PEOPLE)
        return who, self._since + datetime.timedelta(seconds=30 * turn)


def _database_cpu(link: psycopg.Connection) -> dict[int, float]:
    """Seconds of CPU that each process of PostgreSQL has used."""
    used = {}
    for (pid,) in link.execute("select pid from pg_stat_activity where pid <> pg_backend_pid()"):
        try:
            used[pid] = exact_cpu_seconds(pid)
        except OSError:  # an autovacuum worker has just ended
            continue
    return used


async def _measure(bench: BenchServer, api: Service) -> dict[tuple[str, int], list[float]]:
    """Return the CPU seconds per position in each round, for the API and PostgreSQL together."""
    seconds = defaultdict(list)
    with bench.connect() as link:
        contenders: dict[str, Callable[[int], bytes]] = {
            PEER: Walkers(link).by_rpc,
            TRACK: Walkers(link).by_tracker,
        }
        link.execute("vacuum analyze")
        for request in contenders.values():
            await drive([api.port], request, 2 * PEOPLE, 64)
        for _, (clients, count) in itertools.product(range(ROUNDS), REQUESTS.items()):
            for name, request in contenders.items():
                api_before, before = api.cpu(), _database_cpu(link)
                await drive([api.port], request, count, clients)
                used = sum(now - before.get(pid, 0) for pid, now in _database_cpu(link).items())
                seconds[name, clients].append((used + api.cpu() - api_before) / count)
        # Check that every position was stored. Status 200 does not prove that, because /track also
        # returns it for a position that it discards.
        sent = len(contenders) * (2 * PEOPLE + ROUNDS * sum(REQUESTS.values()))
        assert link.execute("select count(*) from core.journey_points").fetchone() == (sent,)
    return seconds


def results() -> list[Result]:
    """Send both kinds of request to one API process, in turns."""
    with (
        divided_cores() as cores,
        bench_server() as bench,
        bench_redis() as redis,
        pinned_api(bench, redis, cores, **SETTINGS) as api,
    ):
        os.sched_setaffinity(0, cores.load)
        seconds = uvloop.run(_measure(bench, api))
    lines = []
    for clients in REQUESTS:
        value, peer = (median(seconds[name, clients]) for name in (TRACK, PEER))
        measure = f"CPU for a position through /track, {clients} at a time"
        lines.append(Result(measure, value * 1e6, "µs", PEER, value / peer, "<= 1.3", ROUNDS))
    return lines


if __name__ == "__main__":
    show("What a position from a tracker app costs", results())
