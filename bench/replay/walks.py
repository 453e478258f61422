"""Simulate watched walks to generate WAL for the replay benchmark.

The walks run in simulated time. Their rows are written either by the product's SQL functions, or by
bulk statements that imitate those functions.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

import psycopg

TICK_S = 5
"""Simulated seconds per tick.

A phone records a position on every tick, and uploads its positions once every two ticks.
"""
TICKS = 180
"""The length of a walk in ticks, which makes 15 minutes."""
_ROUTES = 50
_UPLOADS_A_COMMIT, _UPLOADS_A_BULK_COMMIT = 10, 200

# Each route is a wavy line of 1.4 km with 40 points. The walkers cover only 85 % of it, so that
# none of them arrives during the benchmark.
_PREPARE = f"""
select core.make_period('core.journey_points', %(start)s + day * interval '1 day', '{{dqcj,dqcm}}')
from generate_series(0, 1) as day;
create table made_up_routes as
select route, gen_random_uuid() as journey_id, gen_random_uuid() as user_id, (
    select st_makeline(st_point(
        -77.1 + route %% 7 * 0.02 + step * 4e-4, 38.88 + route * 0.002 + sin(step) * 5e-5, 4326
    ) order by step) from generate_series(0, 39) as step
) as line
from generate_series(0, {_ROUTES} - 1) as route;
create table made_up_places as
select route, tick, geom, st_geohash(geom, 5) as cell
from made_up_routes, generate_series(-1, {TICKS}) as tick,
    st_lineinterpolatepoint(line, 0.85 * (tick + 1) / ({TICKS} + 1)) as geom;
alter table made_up_places add primary key (route, tick);
select core.start_journey(
    user_id, journey_id, st_x(st_startpoint(line)), st_y(st_startpoint(line)),
    st_x(st_endpoint(line)), st_y(st_endpoint(line)), %(start)s - interval '10 s'
) from made_up_routes;
select core.watch_journey(
    user_id, journey_id, null, %(start)s + interval '1 hour', null, '10 minutes', '5 minutes', 15,
    st_asgeojson(line), 100, %(start)s - interval '10 s'
) from made_up_routes;
update core.journeys as j
set points_from = %(start)s - interval '1 day', points_until = %(start)s + interval '1 day',
    cells = array(select distinct cell from made_up_places as p where p.route = r.route)
from made_up_routes as r where r.journey_id = j.journey_id;

create table made_up_walks as
select walk, walk %% {_ROUTES} as route, gen_random_uuid() as journey_id,
    gen_random_uuid() as user_id, random() * interval '{TICK_S} s' as phase
from generate_series(0, %(walks)s - 1) as walk;
alter table made_up_walks add primary key (walk);
insert into core.journeys
select copy.* from made_up_walks as w
join made_up_routes as r using (route) join core.journeys as j on j.journey_id = r.journey_id,
    jsonb_populate_record(j, to_jsonb(w)) as copy;
insert into core.watches
select copy.* from made_up_walks as w
join made_up_routes as r using (route) join core.watches as t on t.journey_id = r.journey_id,
    jsonb_populate_record(t, to_jsonb(w) - 'route') as copy;
delete from core.watches where journey_id in (select journey_id from made_up_routes);
analyze
"""
_POSITIONS = f"""
select w.walk, w.journey_id, w.user_id, p.tick, p.cell, p.geom,
    %(now)s - (%(tick)s - p.tick) * interval '{TICK_S} s' - w.phase as recorded_at
from made_up_walks as w
join made_up_places as p on p.route = w.route and p.tick between %(tick)s - 1 and %(tick)s
where w.walk >= %(first)s and w.walk < %(until)s and (w.walk + %(tick)s) %% 2 = 0
"""
_UPLOAD = f"""
select core.record_points_together(array_agg(user_id), json_agg(body))
from (
    select user_id, json_build_object('journey_id', journey_id, 'points', json_agg(
        json_build_object(
            'recorded_at', recorded_at, 'lon', st_x(geom), 'lat', st_y(geom),
            'speed_mps', 1.3, 'accuracy_m', 8, 'battery_pct', 80
        ) order by tick
    )) as body
    from ({_POSITIONS}) as p group by journey_id, user_id
) as uploads
"""
_UPLOAD_IN_BULK = f"""
with positions as ({_POSITIONS}), stored as (
    insert into core.journey_points
    select journey_id, recorded_at, cell, user_id, geom, 1.3, 8, 80 from positions
    order by journey_id, recorded_at
    on conflict do nothing
)
insert into core.live_positions
select journey_id, user_id, recorded_at, geom, 1.3, 8 from positions where tick = %(tick)s
on conflict (journey_id) do update set recorded_at = excluded.recorded_at, geom = excluded.geom
"""
_SWEEP = "select (core.sweep_journeys(%s, 500) ->> 'looked')::integer"
_SWEEP_IN_BULK = f"""
with due as materialized (
    select t.journey_id, p.geom, %(now)s - interval '{TICK_S} s' - w.phase as recorded_at
    from made_up_walks as w
    join core.watches as t using (journey_id)
    join made_up_places as p on p.route = w.route and p.tick = %(tick)s - 1
    where w.walk >= %(first)s and w.walk < %(until)s and (w.walk + %(tick)s) %% 3 = 0
    for update of t
)
update core.watches as t
set heard_at = recorded_at, located_at = recorded_at, last_position = geom, battery_pct = 80,
    pace_mps = 1.29 + random() / 50, next_look_at = %(now)s + interval '15 s',
    eta = %(arrival)s + random() * interval '1 s', told_eta = %(arrival)s
from due where t.journey_id = due.journey_id
"""


@dataclass(frozen=True)
class Walks:
    """Simulated walks that all begin at `start`.

    Each call of an upload or sweep method writes the rows for one tick.
    """

    count: int
    start: datetime

    def prepare(self, db: psycopg.Connection) -> None:
        """Create the watched walks.

        One walk per route is created by the product's functions. Its rows are then copied to create
        `count` walks in all.
        """
        psycopg.ClientCursor(db).execute(_PREPARE, {"start": self.start, "walks": self.count})

    def upload(self, db: psycopg.Connection, tick: int) -> int:
        """Upload two positions for half of the walks, as the API does.

        Return the number of uploads.
        """
        answers = []
        for batch in self._batches(tick, 2 * _UPLOADS_A_COMMIT):
            answers += db.execute(_UPLOAD, batch).fetchall()[0][0]
        assert all(answers), "an upload was not stored"
        return len(answers)

    def sweep(self, db: psycopg.Connection, tick: int) -> int:
        """Check each watched walk whose next check is due, as a worker does.

        Return the number of walks checked.
        """
        total = 0
        while looked := db.execute(_SWEEP, [self._time(tick)]).fetchall()[0][0]:
            total += looked
        return total

    def upload_in_bulk(self, db: psycopg.Connection, tick: int) -> None:
        """Write the same rows as `upload`, without parsing and checking them."""
        for batch in self._batches(tick, 2 * _UPLOADS_A_BULK_COMMIT):
            db.execute(_UPLOAD_IN_BULK, batch)

    def sweep_in_bulk(self, db: psycopg.Connection, tick: int) -> None:
        """Lock and update the same rows as `sweep`, without evaluating any rule."""
        for batch in self._batches(tick, 3 * 500):
            db.execute(_SWEEP_IN_BULK, batch)

    def _time(self, tick: float) -> datetime:
        return self.start + timedelta(seconds=TICK_S * tick)

    def _batches(self, tick: int, walks: int) -> list[dict[str, object]]:
        times = {"tick": tick, "now": self._time(tick), "arrival": self._time(TICKS / 0.85)}
        return [{**times, "first": n, "until": n + walks} for n in range(0, self.count, walks)]
