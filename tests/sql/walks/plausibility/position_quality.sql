-- Tests that watches, alerts, tracks and the live stream all apply the same rule to decide whether a position is good
-- enough to use.
-- noqa: disable=LT09,LT14
select plan(35);

create temporary sequence walks;
select set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', tests.walker())::text, true);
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
    from core.last_position(tests.walker(), tests.this_walk()) as p
    union all
    select m ->> 'lon', m ->> 'lat', m ->> 'accuracy_m'
    from (
        values
        (core.journey_snapshot(tests.this_walk(), 0, 'exact') -> 'position'),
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
select core.record_points(tests.walker(), tests.this_walk(), to_json(p_points))
where (core.record_points_together(
    array[tests.walker()], json_build_array(json_build_object('journey_id', tests.this_walk(), 'points', p_points))
))[1] is null
$$;

-- The position that is shown to watchers and contacts.
select tests.set_off(1000);
select pg_temp.post(tests.point(m / 10.0, m * 8)) from generate_series(1, 5) as m;
select is(pg_temp.shown(), '40 0', 'a good position is shown');
select pg_temp.post(tests.point(0.6, 44000));
select is(pg_temp.shown(), '40 0', 'a GPS jump is not shown');
select pg_temp.post(tests.point(0.7, 56), tests.point(0.8, 600));
select is(pg_temp.shown(), '56 0', 'a GPS jump at the end of a batch is not shown');
select pg_temp.post(tests.point(0.9, 90, 0, 120));
select is(pg_temp.shown(), '56 0', 'an inaccurate position right after an accurate one is not shown');
select pg_temp.post(tests.point(2, 100, 0, -1));
select is(pg_temp.shown(), '56 0', 'a position with a negative accuracy is not shown');
select pg_temp.post(tests.point(3 + m / 10.0, 56, 1500, 2000)) from generate_series(1, 25) as m;
select is(pg_temp.shown(), '56 0', 'a repeated cell tower position is not shown while its accuracy radius includes the last accurate position');
select pg_temp.post(tests.point(6, 300, 0, 120));
select is(pg_temp.shown(), '300 0 within 120', 'an inaccurate position is shown with its accuracy if there is no recent better one');
select pg_temp.post(tests.point(12, 300, 5000, 2000));
select is(pg_temp.shown(), '300 5000 within 2000', 'a cell tower position is shown if the last position lies outside its accuracy radius');
select is(core.journey_track(tests.walker(), tests.this_walk()) #>> '{properties,length_m}', '292.1', 'the track has only usable positions');
select is(json_array_length(core.journey_path(j, 0, 'exact')), 7, 'the watchers'' path has only usable positions')
from core.journeys as j where j.journey_id = tests.this_walk();
select is(
    core.record_points(tests.walker(), tests.this_walk(), json_build_array(json_build_object('recorded_at', now(), 'lon', 0, 'lat', 0)))
    #>> '{quarantined,0,reason}', 'position', 'the position 0,0 is quarantined'
);

-- How a watch treats inaccurate positions.
select tests.set_off(1000, tests.route(0, 0, 1000, 0));
select tests.send(m, 0, 240, 150) from generate_series(1, 3) as m;
select is(tests.sweep(3), 'active started', 'a position is not a deviation if its accuracy radius reaches the corridor around the route');
select tests.send(m, 0, 720, 250) from generate_series(4, 6) as m;
select is(tests.sweep(6), 'late deviation', 'a position that is off the route by more than twice its accuracy is a deviation');
select tests.send(7, 0, 0, 1500);
select is(tests.sweep(7), 'late deviation', 'a very inaccurate position does not clear a deviation');

select tests.set_off(1000);
select core.add_geofence(tests.walker(), tests.this_walk(), gen_random_uuid(), 'leave', null, null, st_x(p), st_y(p), 200, null)
from tests.town_point(0, 0) as p;
select tests.send(1, 0), tests.send(2, 0, 350, 180), tests.send(3, 0, 900, -1);
select is(tests.sweep(3), 'active started', 'the walker has not left an area while the accuracy radius of their position overlaps it');
select tests.send(4, 0, 720, 250);
select is(tests.sweep(4), 'late geofence', 'the walker has left an area if their position is outside it by more than twice its accuracy');

select tests.set_off(1000), tests.send(1, 80);
select tests.send(m, 80, 0, case when m % 2 = 0 then 3000 else -1 end) from generate_series(2, 21) as m;
select is(tests.sweep(10), 'active started', 'the watch stays active for the first nine minutes in which only unusable positions arrive');
select is(tests.sweep(11), 'late poor_positions', 'ten minutes of only unusable positions make the watch late with the reason poor_positions, not silence');
select is(tests.sweep(16, 21), 'alarm poor_positions', 'continued unusable positions raise an alarm');

select tests.set_off(1000, tests.route(0, 0, 1000, 0)), tests.send(0.1, 90000), tests.sweep(0.2);
select tests.send(m / 2.0, 0, 300), tests.sweep(m / 2.0) from generate_series(1, 5) as m;
select is(tests.state(), 'late deviation', 'a wrong first position does not make the true ones look like jumps');

-- Positions that are timestamped in the future.
create function pg_temp.send_at(p_now float8, variadic p_points json[]) returns json language sql as $$
select core.record_points(tests.walker(), tests.this_walk(), to_json(p_points), tests.at(p_now))
$$;
select tests.set_off(1000, tests.route(0, 0, 1000, 0)), pg_temp.send_at(1, tests.point(0.9, 0), tests.point(9, 10));
select is(pg_temp.send_at(1.5, tests.point(0.9, 0), tests.point(9, 10)) ->> 'duplicates', '2', 'a resent batch with future times is recognised as duplicates');
select pg_temp.send_at(m, tests.point(m, 0, 100 * m)), tests.sweep(m) from generate_series(2, 4) as m;
select is(tests.state(), 'late deviation', 'a position stamped 8 minutes ahead does not hide later ones');
select is(pg_temp.shown(), '0 400', 'alerts, the snapshot and the live stream all show the position that arrived last');

select tests.set_off(1000);
select pg_temp.send_at(3, variadic array(select tests.point(m / 2.0, m * 40) from generate_series(4, 10) as m));
select is(core.journey_track(tests.walker(), tests.this_walk()) #>> '{properties,duration_s}', '180.000000', 'positions from a phone whose clock runs ahead keep the time intervals between them');
select is(tests.sweep(3, 13), 'late silence', 'positions from a phone whose clock runs ahead do not postpone the silence timeout');

-- The battery.
create function pg_temp.battery(p_minutes float8, p_reported float8) returns text language sql as $$
select tests.send(p_minutes, 0, 0, 5, p_reported), tests.sweep(p_minutes);
select w.battery_pct || case when w.is_battery_low then ' low' else '' end from core.watches as w where w.journey_id = tests.this_walk()
$$;
select tests.set_off(1000);
select is(pg_temp.battery(1, 1), null, 'a first battery level of 1 is ignored, because it may mean 1 % or 100 %');
select is(pg_temp.battery(2, 0.99), '99', 'a battery level given as a fraction is converted to percent');
select is(pg_temp.battery(3, 1), '100', 'after a fraction, a battery level of 1 means 100 %');
select is(pg_temp.battery(4, 2), '2 low', 'a battery level in percent is kept');
select is(pg_temp.battery(5, 1), '1 low', 'after a percentage, a battery level of 1 means 1 %');

-- A walk that is started before the phone has a GPS fix, so that its start is given as longitude 0, latitude 0.
select nextval('walks');
select core.start_journey(tests.walker(), tests.this_walk(), 0, 0, null, null, tests.at(0));
select is((core.last_position(tests.walker(), tests.this_walk())).geom, null, 'a start at 0,0 is not used as the last position');
select pg_temp.post(tests.point(1, 70));
select is(pg_temp.shown(), '70 0', 'a walk started at 0,0 accepts positions anywhere');
select lives_ok($$select api.start_journey(tests.this_walk(), 0, 0)$$, 'retrying start_journey with 0,0 succeeds even after real positions have arrived');

select is(ops.expire(100, 'live_positions'), 0, 'recent live positions are kept');
update core.live_positions set recorded_at = recorded_at - interval '1 day' where journey_id = tests.this_walk();
select is(ops.expire(100, 'live_positions'), 1, 'live positions are deleted after a day');
