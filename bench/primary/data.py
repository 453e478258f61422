"""The made-up people, their routes, and the walks that are in progress when the load begins."""

import json
import math
import random
import uuid
from collections import deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import psycopg
import shapely

from bench.harness.cities import load_demo_map
from bench.harness.postgres import one

Rates = Mapping[str, float]
"""The planner's inputs and quantities, by name."""

_PERSON = "7072696d-0000-4000-8000-"
_ROUTES = 300
_SPREAD = 0.15
"""Routes begin up to this many degrees from the middle of the demo city."""

_SKIP_TRIGGERS = "set session_replication_role = replica"
_CHANGED = """
select 'core.journeys, core.watches, ' || period from core.periods('core.journey_points')
where lower_bound = current_date
"""
_MIDDLE = "select st_x(c), st_y(c) from core.cities, st_centroid(walkable_bounds) as c"
_REGIONS = """
insert into core.regions (prefix, label)
select distinct prefix, name
from core.cities, unnest(core.geohash_cover(st_expand(walkable_bounds, %s), 4)) as cell,
    core.new_region_for(cell) as prefix
where prefix is not null
"""
_DAY = """
select core.make_period(
    'core.journey_points', current_date + %s::integer, array(select prefix from core.regions)
)
"""
_PEOPLE = f"""
with people as (
    select n, ('{_PERSON}' || lpad(to_hex(n), 12, '0'))::uuid as user_id
    from generate_series(0, %s - 1) as n
), accounts as (
    insert into core.users (user_id, email, email_verified_at, password_hash, language)
    select user_id, n || '@people.example', now(), '$argon2id$', 'en' from people
)
insert into core.contacts (
    contact_id, user_id, name, from_name, channel, address, language, priority, state
)
select user_id, user_id, 'Sam', 'Robin', 'sms', '+44207' || lpad(n::text, 7, '0'), 'en', 1,
    'accepted'
from people
"""
# Starting every walk through the API's functions would take minutes. They start one walk on each
# route, and the others are copies of its rows.
_WALKS = """
create temporary table routes as
select r.*, gen_random_uuid() as id from json_to_recordset(%(routes)s)
    as r (route integer, geojson text, places float8[], trip float8[]);
select set_config('request.jwt.claims', json_build_object('sub', id)::text, true),
    api.start_journey(id, trip[1], trip[2], trip[3], trip[4]),
    api.watch_journey(id, now() + interval '1 hour', route => geojson)
from routes;
create temporary table places as
select route, n - 1 as step, geom, st_geohash(geom, 5) as cell
from routes, generate_subscripts(places, 1) as n,
    st_point(places[n][1], places[n][2], 4326) as geom;
create temporary table walks as
select w.*, id, now() - step * %(apart)s * interval '1 s' as began
from json_to_recordset(%(walks)s)
    as w (journey_id uuid, user_id uuid, route integer, step integer, is_watched boolean)
join routes using (route);
create index on places (route, step);
analyze walks, places;

insert into core.journeys (
    journey_id, user_id, cell, started_at, origin, destination, points_from, points_until, cells
)
select w.journey_id, w.user_id, j.cell, began, origin, destination,
    case when is_watched then began::date end, case when is_watched then current_date + 1 end,
    array(select distinct cell from places where is_watched and route = w.route and step <= w.step)
from walks as w join core.journeys as j on j.journey_id = w.id;
insert into core.watches
select copy.* from walks as w join core.watches as t on t.journey_id = w.id,
    jsonb_populate_record(t, to_jsonb(w) - 'route' || jsonb_build_object('heard_at', now())) as copy
where is_watched;
delete from core.watches where journey_id in (select id from routes);
insert into core.journey_points
select journey_id, began + p.step * %(apart)s * interval '1 s', cell, user_id, geom, 1.3, 8, 80
from walks as w join places as p on p.route = w.route and p.step <= w.step
where is_watched order by 2
"""


@dataclass(frozen=True)
class Route:
    """A planned route, and the positions that a phone records along it."""

    number: int
    geojson: str
    trip: dict[str, float]
    places: list[tuple[float, float]]


@dataclass(slots=True)
class Walk:
    """A walk in progress. `step` is the index of its newest position in `route.places`."""

    journey_id: str
    user_id: str
    route: Route
    is_watched: bool
    step: int


def load_city(conninfo: str, days: int) -> None:
    """Import the demo city, and create the partitions of its surroundings for this many days."""
    load_demo_map(conninfo)
    with psycopg.connect(conninfo, autocommit=True) as db:
        db.execute("set role saferoute_owner")
        db.execute(_REGIONS, [_SPREAD])
        for day in range(-days, 2):
            db.execute(_DAY, [day])


def _settle_newcomers(conninfo: str, rates: Rates) -> list[str]:
    people = round(rates["users"] * rates["daily_share"])
    load_city(conninfo, round(rates["retention_days"]))
    with psycopg.connect(conninfo, autocommit=True) as db:
        db.execute(_SKIP_TRIGGERS)
        db.execute(_PEOPLE, [people])
    return [f"{_PERSON}{number:012x}" for number in range(people)]


class Town:
    """Stores the walks that are in progress, and hands out new ones."""

    def __init__(self, conninfo: str, rates: Rates, people: Sequence[str] = ()) -> None:
        """Draw the walkers from `people`.

        Without any, load the city and new accounts into an empty database. The bill does that,
        because it compares with commits that have no aged database.
        """
        self.rates = rates
        self.apart_s = 60 / rates["positions_a_minute"]
        self.steps = round(rates["walk_minutes"] * rates["positions_a_minute"])
        walkers = people or _settle_newcomers(conninfo, rates)
        self._people = deque(random.sample(walkers, len(walkers)))
        with psycopg.connect(conninfo, autocommit=True, cursor_factory=psycopg.ClientCursor) as db:
            [self.middle] = db.execute(_MIDDLE).fetchall()
            self._routes = [self._new_route(number) for number in range(_ROUTES)]
            self.walks = [
                self.new_walk(random.randrange(self.steps)) for _ in range(round(rates["walking"]))
            ]
            """The walks that are in progress at the start."""
            db.execute(_SKIP_TRIGGERS)
            self._store_walks(db)
            db.execute(f"vacuum analyze {one(db, _CHANGED) if people else ''}")

    def new_person(self) -> str:
        """Return the id of the person who has not walked for longest."""
        self._people.rotate()
        return self._people[0]

    def new_walk(self, step: int = 0) -> Walk:
        """Return a walk of a new person, without storing it."""
        route = random.choice(self._routes)
        is_watched = random.random() < self.rates["watched_share"]
        return Walk(str(uuid.uuid4()), self.new_person(), route, is_watched, step)

    def _new_route(self, number: int) -> Route:
        """Make up a route of 60 segments and about 15 turns, for a pace of 1.3 m/s."""
        lon, lat = (degrees + random.uniform(-_SPREAD, _SPREAD) for degrees in self.middle)
        corners, length = [(lon, lat)], self.rates["walk_minutes"] * 1.3 / 111_195
        heading = direction = random.uniform(0, math.tau)
        for _ in range(60):
            if random.random() < 0.25:
                heading = direction + random.uniform(-1.2, 1.2)
            lon += length * math.sin(heading) / math.cos(math.radians(lat))
            lat += length * math.cos(heading)
            corners.append((lon, lat))
        line = shapely.LineString([(round(x, 6), round(y, 6)) for x, y in corners])
        shares = [step / self.steps for step in range(self.steps + 1)]
        places = [
            (round(random.gauss(x, 3e-5), 6), round(random.gauss(y, 2e-5), 6))  # 2 m of GPS error
            for x, y in shapely.get_coordinates(line.interpolate(shares, normalized=True)).tolist()
        ]
        trip = {"from_lon": corners[0][0], "from_lat": corners[0][1], "to_lon": lon, "to_lat": lat}
        return Route(number, shapely.to_geojson(line), trip, places)

    def _store_walks(self, db: psycopg.Connection) -> None:
        routes = [vars(r) | {"route": r.number, "trip": [*r.trip.values()]} for r in self._routes]
        names = ("journey_id", "user_id", "is_watched", "step")
        walks = [{n: getattr(w, n) for n in names} | {"route": w.route.number} for w in self.walks]
        values = {"routes": json.dumps(routes), "walks": json.dumps(walks), "apart": self.apart_s}
        db.execute(_WALKS, values)
