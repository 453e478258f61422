-- A steady lag between a phone's times and their arrival is its clock's error. A queue is not.
select plan(20);

create temporary sequence walks;
create function pg_temp.set_off() returns void language sql as $$
select tests.set_off(1000);
update core.journeys set created_at = tests.at(0) where journey_id = tests.this_walk();
$$;
-- Send a position p_x metres along the way, which the phone stamps p_phone and which arrives in the minute p_server.
create function pg_temp.send(p_phone float8, p_server float8, p_x float8) returns json language sql as $$
select core.record_points(
    tests.walker(), tests.this_walk(), json_build_array(tests.point(p_phone, p_x)), tests.at(p_server)
)
$$;
-- Walk from one minute to another, with a position every 30 seconds from a clock that is p_ahead minutes fast.
create function pg_temp.walk(p_from float8, p_until float8, p_ahead float8) returns void language sql as $$
select pg_temp.send(n / 2.0 + p_ahead, n / 2.0, n * 40) from generate_series((2 * p_from)::int, (2 * p_until)::int) as n
$$;
create function pg_temp.newest() returns numeric language sql as $$
select round(extract(epoch from max(recorded_at) - tests.at(0)) / 60, 1) from core.journey_points
where journey_id = tests.this_walk()
$$;

select
    pg_temp.set_off(),
    pg_temp.walk(0, 0.5, -60);
select is(pg_temp.newest(), -59.5, 'two late uploads prove nothing');
select pg_temp.walk(1, 11, -60);
select is(pg_temp.newest(), 11.0, 'a clock that is an hour behind is corrected');
select is(tests.sweep(11), 'active started', 'its walker is not taken for silent');
select is(pg_temp.send(-49, 11.2, 880) ->> 'duplicates', '1', 'a repeated upload gets the same time');
select
    pg_temp.send(-48.5, 15, 900),
    pg_temp.send(-48, 15.5, 910),
    pg_temp.send(-47.5, 16, 920);
select is(pg_temp.newest(), 12.5, 'its queue keeps the times at which it was recorded');
select pg_temp.send(17, 17, 930);
select is(pg_temp.newest(), 17.0, 'a clock that was set right is believed');
select is_empty('select from core.phone_clocks', 'and is then forgotten');

select
    pg_temp.set_off(),
    pg_temp.walk(0, 2, 60);
select is(pg_temp.newest(), 2.0, 'a clock that is an hour ahead is corrected');
select
    pg_temp.set_off(),
    pg_temp.walk(0, 2, -20 * 365 * 1440);
select is(pg_temp.newest(), 2.0, 'so is one that is twenty years behind');
select
    pg_temp.set_off(),
    pg_temp.walk(0, 2, 0),
    pg_temp.walk(2.5, 4, -60);
select is(pg_temp.newest(), 4.0, 'so is one that is set back during the walk');
select is(
    core.record_points(
        tests.walker(), tests.this_walk(), json_build_array(tests.point(-55.5, 360), '{"lon": "x"}'::json), tests.at(4.5)
    )::jsonb,
    '{"accepted": 1, "duplicates": 0, "quarantined": [{"index": 1, "reason": "unreadable"}]}',
    'an unreadable point does not stop the correction of the others'
);

select
    pg_temp.set_off(),
    pg_temp.walk(0, 1, 0);
select pg_temp.send(n / 2.0, n / 2.0 + 5, n * 40) from generate_series(3, 12) as n;
select is(pg_temp.newest(), 6.0, 'a queue that follows punctual positions keeps its times, at any pace');

-- An hour ago she walked the same way and stayed at home. The phone sends that now, ten times as fast.
select pg_temp.set_off();
select pg_temp.send(n / 2.0 - 60, n / 20.0, least(n * 40, 1000)) from generate_series(0, 40) as n;
select is(pg_temp.newest(), -40.0, 'a queue from before the walk keeps its times');
select is(tests.sweep(2.5, 3, 5), 'active started', 'it causes no arrival');

select pg_temp.set_off();
select pg_temp.send(n / 60.0 - 60, n * 1.15 / 60, n * 1.4) from generate_series(0, 120) as n;
select is(pg_temp.newest(), -58.0, 'so does a dense queue over a slow link');

-- The rest happens now, after two uploads that were an hour late.
create function pg_temp.was_late(p_source_id uuid, p_device_id uuid) returns void language sql as $$
select core.follow_clock(tests.walker(), p_source_id, a.at - interval '1 hour', a.at, null, p_device_id)
from generate_series(now() - interval '1 minute', now() - interval '30 seconds', '30 seconds') as a (at)
$$;
create function pg_temp.late(p_lon float8) returns json language sql as $$
select json_build_array(json_build_object('recorded_at', now() - interval '1 hour', 'lon', p_lon, 'lat', 38.9))
$$;
select core.end_journey(tests.walker(), tests.this_walk(), null, false);
select tests.zoe();
select
    api.start_journey(tests.id(1), -77.03, 38.9),
    api.add_tracker(tests.id(2), 'Phone');
reset role;

select core.record_points_together(
    array[tests.walker()], json_build_array(json_build_object('journey_id', tests.id(1), 'points', pg_temp.late(-77.03)))
);
select is(lag, interval '1 hour', 'uploads in a group put the clock in doubt too')
from core.phone_clocks
where source_id = tests.id(1);
update core.phone_clocks set uploads = 2;
select is(core.record_points_together(
    array[tests.walker()], json_build_array(json_build_object('journey_id', tests.id(1), 'points', pg_temp.late(-77.0301)))
), '{NULL}', 'they are then left to the ordinary path, which knows the device and corrects them');

select pg_temp.was_late(tests.id(2), tests.id(2));
select is((r.calls[1] #>> '{points,0,recorded_at}')::timestamptz, now(), 'a tracker''s position reaches the walk')
from core.trackers as t, core.route_reports(array[t.digest], '{osmand}', '{f}', json_build_array(pg_temp.late(-77.03))) as r;
select tasks.raise_tracker_sos(digest, now() - interval '1 hour', now() - interval '1 hour', pg_temp.late(-77.031) -> 0)
from core.trackers;
select is(array[pressed_at, position_at], array[now(), now()], 'its SOS does not look an hour old')
from core.alerts
where ended_at is null;

update core.alerts set position_at = now() - interval '1 minute';
select pg_temp.was_late(core.calling_device(tests.walker()), core.calling_device(tests.walker()));
select core.record_alert_points(tests.walker(), pg_temp.late(-77.032));
select is(array_agg(st_x(geom)), '{-77.032}', 'an alert follows a phone without a walk') from core.alert_positions;
