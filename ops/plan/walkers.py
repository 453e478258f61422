"""Simulated people who walk on the imported streets while the platform is measured.

Their user ids begin with `PREFIX`. That sets them apart from real people, and lets the next run
erase any simulated people that a killed run has left behind.
"""

import json
import time
import uuid
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import asdict, dataclass, replace
from datetime import UTC, datetime, timedelta
from itertools import accumulate, chain, pairwise
from math import ceil, cos, hypot, radians
from typing import Any

import httpx
import psycopg

from common.providers.retry_after import wait_s
from common.settings import settings
from ops.loading.first_route import City
from ops.people import erasure, token
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

PREFIX = "706c616e"  # "plan" in ASCII, written in hexadecimal
_IDS = {"first": uuid.UUID(PREFIX.ljust(32, "0")), "last": uuid.UUID(PREFIX.ljust(32, "f"))}
_PACE = 1.3  # metres per second
_TRIPS = 30
_ATTEMPTS = 5
_NO_WAY = "SR012"
_SECONDS_TO_REPLICAS = 60
_SHORTEST, _LONGEST = 500, 2000  # metres
_ARRIVAL = timedelta(hours=2)
"""The expected duration of each walk. It is longer than any measurement, so that no walk becomes
overdue.
"""
_CORNERS = """
select st_x(v.geom), st_y(v.geom) from core.road_vertices as v
where v.vertex_id in (select l.source from core.road_links as l where l.city_id = %s)
order by md5(v.vertex_id::text) limit %s
"""
_SIMULATED_PEOPLE = """
select j.user_id from core.journeys as j where j.user_id between %(first)s and %(last)s
union
select c.user_id from core.contacts as c where c.user_id between %(first)s and %(last)s
"""
_OTHERS = """
select count(distinct j.user_id) from core.journeys as j
where j.started_at > now() - interval '1 hour' and j.ended_at is null
    and not j.user_id::text like %s || '%%'
"""
_CONTACT = """
insert into core.contacts (
    contact_id, user_id, name, from_name, channel, address, language, priority, state
)
select
    gen_random_uuid(), p.user_id, 'A rehearsal', 'Nobody', 'email', 'nobody@example.org', 'en', 1,
    'accepted'
from unnest(%s::uuid []) as p (user_id)
"""
# Sets when the workers next check whether each simulated walk needs an alert. The walks all start
# at the same moment, so their checks would come in bursts. This statement spreads the checks over
# their period, as they would be for real walks. The walks that the current load does not use become
# planned ones. Postponing their checks is not enough: the sweep undoes that for a running watch.
_SPREAD_CHECKS = """
update core.watches as w
set state = case when w.journey_id = any(%(walks)s::uuid []) then 'active' else 'planned' end,
    next_look_at = now() + coalesce(
        (core.next_regular_look(now(), now()) - now())
        * array_position(%(walks)s::uuid [], w.journey_id) / cardinality(%(walks)s::uuid []),
        %(rest)s
    )
where w.user_id between %(first)s and %(last)s and w.state <> 'ended'
"""
# An upload costs about twice as much during an alert, which collects its positions too.
_CANCEL_DRILLS = """
select core.cancel_sos(a.user_id, a.alert_id, null, null) from core.alerts as a
where a.user_id between %(first)s and %(last)s and a.ended_at is null
"""

Place = tuple[float, float]
Trip = dict[str, float]


@dataclass(frozen=True)
class Walk:
    """A simulated walk, with the credentials to post its positions and to watch it."""

    journey_id: str
    token: str
    link: str
    first: int
    """The index in `Walkers.places` at which this walk's route begins."""
    length: int
    """The number of positions on the route, one for each second of walking. At the end of the
    route, the walker turns back.
    """
    ahead: int
    """The walker's head start in seconds, so that walkers on the same route are not all at one
    spot.
    """


@dataclass(frozen=True)
class Walkers:
    """All simulated walks."""

    walks: Sequence[Walk]
    places: Sequence[Place]
    """The positions (longitude, latitude) along all routes, one route after the other."""
    trips: Sequence[Trip]

    def under_way(self, connection: psycopg.Connection, count: int) -> Walkers:
        """Make `count` of the walks active: the workers check only these, and not the others.

        The drills of an earlier load are cancelled. Return the walks for which the load generator
        should send requests: the active walks, or all walks if `count` is zero.
        """
        connection.execute(_CANCEL_DRILLS, _IDS)
        walks = self.walks[len(self.walks) - count :]
        ids = [walk.journey_id for walk in walks]
        connection.execute(_SPREAD_CHECKS, {**_IDS, "walks": ids, "rest": _ARRIVAL})
        return replace(self, walks=walks or self.walks)

    def files(self) -> dict[str, str]:
        """Return the JSON files that the load generator reads, by name."""
        return {
            "walks": json.dumps([asdict(walk) for walk in self.walks]),
            "places": json.dumps(self.places),
            "trips": json.dumps(self.trips),
        }


def others() -> int:
    """Count the real people who are on a walk."""
    with maintenance.connect() as connection:
        row = connection.execute(_OTHERS, [PREFIX]).fetchone()
    return int(row[0]) if row else 0


@contextmanager
def walkers(url: str, city: City, people: int, walks: int) -> Iterator[Walkers]:
    """Start the simulated walks. Erase all simulated people before and afterwards."""
    erase()
    try:
        yield _begin(url, city, people, walks)
    finally:
        erase()


def erase() -> None:
    """Erase all simulated people."""
    with maintenance.exclusive() as connection:
        left = [row[0] for row in connection.execute(_SIMULATED_PEOPLE, _IDS)]
        if not left:
            return
        with bar("Erasing the simulated users", len(left)) as advance:
            for user_id in left:
                erasure.erase(connection, user_id, _SECONDS_TO_REPLICAS)
                advance(1)


def _begin(url: str, city: City, people: int, walks: int) -> Walkers:
    run = PREFIX + uuid.uuid4().hex[:12]
    ids = [uuid.UUID(f"{run}{nth:012x}") for nth in range(people)]
    with maintenance.connect() as connection:
        _add_contacts(connection, ids)
        trips = _trips(connection, city)
    tokens = [token.sign(settings(), "authenticated", user_id) for user_id in ids]
    with httpx.Client(base_url=url, timeout=60) as client, ThreadPoolExecutor(4) as pool:
        found = list(pool.map(lambda trip: _way(client, tokens[0], trip), trips))
        ways = [way for way in found if way]
        trips = [trip for trip, way in zip(trips, found, strict=True) if way]
        if not ways:
            raise OperatorError(f"{city.name} has no streets to walk on")

        firsts = list(accumulate(map(len, ways), initial=0))

        def begin(nth: int) -> Walk:
            way, bearer = nth % len(ways), tokens[nth % people]
            walk = str(uuid.uuid4())
            lon, lat = ways[way][0]
            _call(client, bearer, "start_journey", journey_id=walk, from_lon=lon, from_lat=lat)
            # Set the expected arrival far in the future, and turn off the alarm for a phone that
            # stops sending positions. Otherwise the pauses between loads could raise alerts.
            soon = (datetime.now(UTC) + _ARRIVAL).isoformat()
            _call(
                client,
                bearer,
                "watch_journey",
                journey_id=walk,
                expected_at=soon,
                silence_after=None,
            )
            link = _call(client, bearer, "share_journey", journey_id=walk)["link"]
            return Walk(walk, bearer, link.partition("#")[2], firsts[way], len(ways[way]), 37 * nth)

        return Walkers(list(pool.map(begin, range(walks))), list(chain(*ways)), trips)


def _add_contacts(connection: psycopg.Connection, ids: Sequence[uuid.UUID]) -> None:
    """Give each person a contact, because a drill (a test alert) needs a recipient."""
    connection.execute(_CONTACT, [list(ids)])


def _trips(connection: psycopg.Connection, city: City) -> list[Trip]:
    """Choose trips between street corners, 500 to 2,000 metres apart if possible."""
    corners = connection.execute(_CORNERS, [city.city_id, 50 * _TRIPS]).fetchall()
    pairs = sorted(pairwise(corners), key=lambda pair: _beyond(_metres(*pair)))
    return [
        {"from_lon": here[0], "from_lat": here[1], "to_lon": there[0], "to_lat": there[1]}
        for here, there in pairs[:_TRIPS]
    ]


def _beyond(metres: float) -> float:
    """Return by how many metres a distance is outside `_SHORTEST` to `_LONGEST`, or 0 if inside."""
    return max(_SHORTEST - metres, metres - _LONGEST, 0)


def _way(client: httpx.Client, bearer: str, trip: Trip) -> list[Place]:
    """Return the walker's position at each second along the trip's safest route.

    Return an empty list if there is no route.
    """
    try:
        walks = _call(client, bearer, "safe_routes", **trip)["features"]
    except OperatorError as error:
        if _NO_WAY in str(error):
            return []
        raise
    found: list[Place] = []
    for here, there in pairwise(walks[-1]["geometry"]["coordinates"]):
        steps = max(1, ceil(_metres(here, there) / _PACE))
        found += [
            (
                round(here[0] + (there[0] - here[0]) * step / steps, 6),
                round(here[1] + (there[1] - here[1]) * step / steps, 6),
            )
            for step in range(steps)
        ]
    return found


def _metres(here: Sequence[float], there: Sequence[float]) -> float:
    return 111_320 * hypot((there[0] - here[0]) * cos(radians(here[1])), there[1] - here[1])


def _call(client: httpx.Client, bearer: str, function: str, **arguments: Any) -> Any:
    headers = {"Authorization": f"Bearer {bearer}"}
    for _ in range(_ATTEMPTS):
        answer = client.post(f"/rpc/{function}", json=arguments, headers=headers)
        if answer.status_code != httpx.codes.TOO_MANY_REQUESTS:
            break
        # Wait and retry: a fast machine starts walks faster than the gateway's rate limit allows.
        time.sleep(wait_s(answer.headers) or 1)
    if answer.is_error:
        raise OperatorError(
            f"the load test's call to {function} failed with HTTP {answer.status_code}: "
            f"{answer.text}"
        )
    return answer.json() if answer.content else None
