-- Tests that watches, alerts, tracks and the live stream all apply the same rule to decide whether a position is good
-- enough to use.
-- noqa: disable=LT09,LT14
begin;
select plan(35);

create function pg_temp.walker() returns uuid language sql immutable as $$select '00000000-0000-4000-8000-000000000001'::uuid$$;
create function pg_temp.at(p_minutes float8) returns timestamptz language sql stable as $$
select date_trunc('second', now()) - interval '4 hours' + p_minutes * interval '1 minute'
$$;
create temporary sequence walks;
create function pg_temp.walk() returns uuid language sql as $$
select ('00000000-0000-7000-8000-' || lpad(currval('walks')::text, 12, '0'))::uuid
$$;
-- Return a GeoJSON route in the test town Gridton. The arguments are the x and y of each corner, in metres.
create function pg_temp.route(variadic p_xy float8[]) returns text language sql as $$
select st_asgeojson(st_makeline(tests.town_point(p_xy[n], p_xy[n + 1]) order by n)) from generate_series(1, cardinality(p_xy), 2) as n
$$;
-- End the previous walk, then start and watch a new one from (0, 0) to (p_to, 0). The watch allows 10 minutes without a
-- position, and gives the walker 5 minutes to react to a warning.
create function pg_temp.set_off(p_to float8, p_route text default null, p_expected float8 default 60) returns void
language plpgsql as $$
begin
    update core.alerts set state = 'resolved', ended_at = now() where ended_at is null;
    perform core.end_journey(pg_temp.walker(), j.journey_id, null, false) from core.journeys as j where j.ended_at is null;
    perform nextval('walks');
    perform core.start_journey(pg_temp.walker(), pg_temp.walk(), st_x(o), st_y(o), st_x(d), st_y(d), pg_temp.at(0))
    from tests.town_point(0, 0) as o, tests.town_point(p_to, 0) as d;
    perform core.watch_journey(
        pg_temp.walker(), pg_temp.walk(), pg_temp.at(0), pg_temp.at(p_expected), null, '10 minutes', '5 minutes', 15, p_route, 100,
        pg_temp.at(0)
    );
end
$$;
create function pg_temp.point(
    p_minutes float8, p_x float8, p_y float8 default 0, p_accuracy_m float8 default 5, p_battery float8 default null
) returns json language sql as $$
select json_build_object(
    'recorded_at', pg_temp.at(p_minutes), 'lon', st_x(p), 'lat', st_y(p), 'accuracy_m', p_accuracy_m, 'battery_pct', p_battery
) from tests.town_point(p_x, p_y) as p
$$;
create function pg_temp.send(
    p_minutes float8, p_x float8, p_y float8 default 0, p_accuracy_m float8 default 5, p_battery float8 default null
) returns void language sql as $$
select core.record_points(pg_temp.walker(), pg_temp.walk(), json_build_array(pg_temp.point(p_minutes, p_x, p_y, p_accuracy_m, p_battery)))
$$;
create function pg_temp.state() returns text language sql as $$
select concat_ws(' ', w.state, w.reason) from core.watches as w where w.journey_id = pg_temp.walk()
$$;
-- Run the worker's periodic check of watches (the sweep) at each of these minutes, and return the watch's final state
-- and reason.
create function pg_temp.sweep(variadic p_minutes float8[]) returns text language plpgsql as $$
declare
    v_minute float8;
begin
    set local session authorization worker;
    foreach v_minute in array p_minutes loop
        perform tasks.sweep_journeys(pg_temp.at(v_minute));
        perform tasks.sound_alarm(pg_temp.at(v_minute));
    end loop;
    reset session authorization;
    return pg_temp.state();
end
$$;
select set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', pg_temp.walker())::text, true);
create function pg_temp.xy(p_place geometry) returns text language sql as $$
select (st_x(p) - 530000)::integer || ' ' || (st_y(p) - 4556000)::integer from st_transform(p_place, 32629) as p
$$;
-- Return the walker's position as alerts, the snapshot and the live stream show it: "x y", followed by "within n" if
-- they state an accuracy. If these three sources disagree, their positions are joined by "or", which fails the
-- comparison.
create function pg_temp.shown() returns text language sql as $$
select string_agg(distinct concat_ws(' within ', pg_temp.xy(st_point(s.lon::float8, s.lat::float8, 4326)), s.accuracy_m), ' or ')
from (
    select st_x(p.geom)::text, st_y(p.geom)::text, core.poor_accuracy(p.accuracy_m)::text
    from core.last_position(pg_temp.walker(), pg_temp.walk()) as p
    union all
    select m ->> 'lon', m ->> 'lat', m ->> 'accuracy_m'
    from (
        values
        (core.journey_snapshot(pg_temp.walk(), 0, 'exact') -> 'position'),
        ((
            select p.publication -> 'message'
            from json_array_elements(('[' || current_setting('response.publications') || ']')::json) with ordinality as p (publication, nth)
            where p.publication #>> '{message,type}' = 'position'
            order by p.nth desc limit 1
        ))
    ) as v (m)
) as s (lon, lat, accuracy_m)
$$;
-- Record positions as the API does. Try the group commit function first, and fall back to core.record_points if that
-- declines them.
create function pg_temp.post(variadic p_points json[]) returns void language sql as $$
select core.record_points(pg_temp.walker(), pg_temp.walk(), to_json(p_points))
where (core.record_points_together(
    array[pg_temp.walker()], json_build_array(json_build_object('journey_id', pg_temp.walk(), 'points', p_points))
))[1] is null
$$;

-- The position that is shown to watchers and contacts.
select pg_temp.set_off(1000);
select pg_temp.post(pg_temp.point(m / 10.0, m * 8)) from generate_series(1, 5) as m;
select is(pg_temp.shown(), '40 0', 'a good position is shown');
select pg_temp.post(pg_temp.point(0.6, 44000));
select is(pg_temp.shown(), '40 0', 'a GPS jump is not shown');
select pg_temp.post(pg_temp.point(0.7, 56), pg_temp.point(0.8, 600));
select is(pg_temp.shown(), '56 0', 'a GPS jump at the end of a batch is not shown');
select pg_temp.post(pg_temp.point(0.9, 90, 0, 120));
select is(pg_temp.shown(), '56 0', 'an inaccurate position right after an accurate one is not shown');
select pg_temp.post(pg_temp.point(2, 100, 0, -1));
select is(pg_temp.shown(), '56 0', 'a position with a negative accuracy is not shown');
select pg_temp.post(pg_temp.point(3 + m / 10.0, 56, 1500, 2000)) from generate_series(1, 25) as m;
select is(pg_temp.shown(), '56 0', 'a repeated cell tower position is not shown while its accuracy radius includes the last accurate position');
select pg_temp.post(pg_temp.point(6, 300, 0, 120));
select is(pg_temp.shown(), '300 0 within 120', 'an inaccurate position is shown with its accuracy if there is no recent better one');
select pg_temp.post(pg_temp.point(12, 300, 5000, 2000));
select is(pg_temp.shown(), '300 5000 within 2000', 'a cell tower position is shown if the last position lies outside its accuracy radius');
select is(core.journey_track(pg_temp.walker(), pg_temp.walk()) #>> '{properties,length_m}', '292.1', 'the track has only usable positions');
select is(json_array_length(core.journey_path(j, 0, 'exact')), 7, 'the watchers'' path has only usable positions')
from core.journeys as j where j.journey_id = pg_temp.walk();
select is(
    core.record_points(pg_temp.walker(), pg_temp.walk(), json_build_array(json_build_object('recorded_at', now(), 'lon', 0, 'lat', 0)))
    #>> '{quarantined,0,reason}', 'position', 'the position 0,0 is quarantined'
);

-- How a watch treats inaccurate positions.
select pg_temp.set_off(1000, pg_temp.route(0, 0, 1000, 0));
select pg_temp.send(m, 0, 240, 150) from generate_series(1, 3) as m;
select is(pg_temp.sweep(3), 'active started', 'a position is not a deviation if its accuracy radius reaches the corridor around the route');
select pg_temp.send(m, 0, 720, 250) from generate_series(4, 6) as m;
select is(pg_temp.sweep(6), 'late deviation', 'a position that is off the route by more than its accuracy is a deviation');
select pg_temp.send(7, 0, 0, 1500);
select is(pg_temp.sweep(7), 'late deviation', 'a very inaccurate position does not clear a deviation');

select pg_temp.set_off(1000);
select core.add_geofence(pg_temp.walker(), pg_temp.walk(), gen_random_uuid(), 'leave', null, null, st_x(p), st_y(p), 200, null)
from tests.town_point(0, 0) as p;
select pg_temp.send(1, 0), pg_temp.send(2, 0, 350, 180), pg_temp.send(3, 0, 900, -1);
select is(pg_temp.sweep(3), 'active started', 'the walker has not left an area while the accuracy radius of their position overlaps it');
select pg_temp.send(4, 0, 720, 250);
select is(pg_temp.sweep(4), 'late geofence', 'the walker has left an area if their position is outside it by more than its accuracy');

select pg_temp.set_off(1000), pg_temp.send(1, 80);
select pg_temp.send(m, 80, 0, case when m % 2 = 0 then 3000 else -1 end) from generate_series(2, 21) as m;
select is(pg_temp.sweep(10), 'active started', 'the watch stays active for the first nine minutes in which only unusable positions arrive');
select is(pg_temp.sweep(11), 'late poor_positions', 'ten minutes of only unusable positions make the watch late with the reason poor_positions, not silence');
select is(pg_temp.sweep(16, 21), 'alarm poor_positions', 'continued unusable positions raise an alarm');

select pg_temp.set_off(1000, pg_temp.route(0, 0, 1000, 0)), pg_temp.send(0.1, 90000), pg_temp.sweep(0.2);
select pg_temp.send(m / 2.0, 0, 300), pg_temp.sweep(m / 2.0) from generate_series(1, 5) as m;
select is(pg_temp.state(), 'late deviation', 'a wrong first position does not make the true ones look like jumps');

-- Positions that are timestamped in the future.
create function pg_temp.send_at(p_now float8, variadic p_points json[]) returns json language sql as $$
select core.record_points(pg_temp.walker(), pg_temp.walk(), to_json(p_points), pg_temp.at(p_now))
$$;
select pg_temp.set_off(1000, pg_temp.route(0, 0, 1000, 0)), pg_temp.send_at(1, pg_temp.point(0.9, 0), pg_temp.point(9, 10));
select is(pg_temp.send_at(1.5, pg_temp.point(0.9, 0), pg_temp.point(9, 10)) ->> 'duplicates', '2', 'a resent batch with future times is recognised as duplicates');
select pg_temp.send_at(m, pg_temp.point(m, 0, 100 * m)), pg_temp.sweep(m) from generate_series(2, 4) as m;
select is(pg_temp.state(), 'late deviation', 'a position stamped 8 minutes ahead does not hide later ones');
select is(pg_temp.shown(), '0 400', 'alerts, the snapshot and the live stream all show the position that arrived last');

select pg_temp.set_off(1000);
select pg_temp.send_at(3, variadic array(select pg_temp.point(m / 2.0, m * 40) from generate_series(4, 10) as m));
select is(core.journey_track(pg_temp.walker(), pg_temp.walk()) #>> '{properties,duration_s}', '180.000000', 'positions from a phone whose clock runs ahead keep the time intervals between them');
select is(pg_temp.sweep(3, 13), 'late silence', 'positions from a phone whose clock runs ahead do not postpone the silence timeout');

-- The battery.
create function pg_temp.battery(p_minutes float8, p_reported float8) returns text language sql as $$
select pg_temp.send(p_minutes, 0, 0, 5, p_reported), pg_temp.sweep(p_minutes);
select w.battery_pct || case when w.is_battery_low then ' low' else '' end from core.watches as w where w.journey_id = pg_temp.walk()
$$;
select pg_temp.set_off(1000);
select is(pg_temp.battery(1, 1), null, 'a first battery level of 1 is ignored, because it may mean 1 % or 100 %');
select is(pg_temp.battery(2, 0.99), '99', 'a battery level given as a fraction is converted to percent');
select is(pg_temp.battery(3, 1), '100', 'after a fraction, a battery level of 1 means 100 %');
select is(pg_temp.battery(4, 2), '2 low', 'a battery level in percent is kept');
select is(pg_temp.battery(5, 1), '1 low', 'after a percentage, a battery level of 1 means 1 %');

-- A walk that is started before the phone has a GPS fix, so that its start is given as longitude 0, latitude 0.
select nextval('walks');
select core.start_journey(pg_temp.walker(), pg_temp.walk(), 0, 0, null, null, pg_temp.at(0));
select is((core.last_position(pg_temp.walker(), pg_temp.walk())).geom, null, 'a start at 0,0 is not used as the last position');
select pg_temp.post(pg_temp.point(1, 70));
select is(pg_temp.shown(), '70 0', 'a walk started at 0,0 accepts positions anywhere');
select lives_ok($$select api.start_journey(pg_temp.walk(), 0, 0)$$, 'retrying start_journey with 0,0 succeeds even after real positions have arrived');

select is(ops.expire(100, 'live_positions'), 0, 'recent live positions are kept');
update core.live_positions set recorded_at = recorded_at - interval '1 day' where journey_id = pg_temp.walk();
select is(ops.expire(100, 'live_positions'), 1, 'live positions are deleted after a day');

select * from finish();
rollback;
