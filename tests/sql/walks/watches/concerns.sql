-- Tests what a watch monitors: check-ins, silence (no positions), deviation from the route, geofences, the battery and
-- arrival. A "concern" is a problem that makes the watch late, and leads to an alert unless it clears or the walker
-- reacts. The functions take the current time as an argument, so the tests never have to wait.
select plan(53);
-- The walks of this file leave their alerts open, and each needs one of its own.
update core.site set sos_joins_within = '0';

create function pg_temp.sweep(p_minutes float8) returns text language plpgsql as $$
begin
    set local session authorization worker;
    while (tasks.sweep_journeys(tests.at(p_minutes)) ->> 'is_more')::boolean loop null; end loop;
    while tasks.sound_alarm(tests.at(p_minutes)) is not null loop null; end loop;
    reset session authorization;
    -- Return the state and reason of the newest walk's watch.
    return (select concat_ws(' ', w.state, w.reason) from core.watches as w order by w.journey_id desc limit 1);
end
$$;
create function pg_temp.told() returns text language sql stable as $$
select i.event || ' ' || (i.message ->> 'reason') from core.inbox_entries as i order by i.sequence desc limit 1
$$;
-- Start a walk of 1 km east from (0, 0) in the test town Gridton, and watch it with the given settings. The tests move
-- the walker at about 80 m a minute.
create function pg_temp.watch(
    p_n integer, p_check_in interval default null, p_silence interval default null, p_deviation_m real default null, p_battery real default null
) returns void language plpgsql as $$
begin
    perform core.end_journey(tests.walker(), j.journey_id, null) from core.journeys as j where j.ended_at is null;
    perform core.start_journey(
        tests.walker(), tests.walk_id(p_n), st_x(o), st_y(o), st_x(d), st_y(d), tests.at(0)
    ) from tests.town_point(0, 0) as o, tests.town_point(1000, 0) as d;
    perform core.watch_journey(
        tests.walker(), tests.walk_id(p_n), tests.at(0), tests.at(120), p_check_in, p_silence, '5 minutes', p_battery,
        case when p_deviation_m is not null then st_asgeojson(st_makeline(tests.town_point(0, 0), tests.town_point(1000, 0))) end,
        p_deviation_m, tests.at(0)
    );
end
$$;
-- Record a position of the newest walk at (p_x, p_y) metres, timestamped at minute p_minutes.
create function pg_temp.at_place(
    p_minutes float8, p_x float8, p_y float8 default 0, p_accuracy_m float8 default 5, p_battery float8 default null
) returns void language sql as $$
select core.record_points(tests.walker(), w.journey_id, json_build_array(json_build_object(
    'recorded_at', tests.at(p_minutes), 'lon', st_x(p), 'lat', st_y(p), 'accuracy_m', p_accuracy_m, 'battery_pct', p_battery
)))
from tests.town_point(p_x, p_y) as p, (select journey_id from core.watches order by journey_id desc limit 1) as w
$$;
create function pg_temp.check_in(p_minutes float8) returns void language sql as $$
select core.check_in(tests.walker(), (select journey_id from core.watches order by journey_id desc limit 1), tests.at(p_minutes))
$$;
select set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', tests.walker())::text, true);

-- Check-ins every 20 minutes.
select pg_temp.watch(1, '20 minutes');
select is(pg_temp.sweep(17.9), 'active started', 'the watch is active before the check-in reminder is due');
select is((select count(*) from core.inbox_entries), 0::bigint, 'the inbox is empty before the reminder');
select is(pg_temp.sweep(18), 'active started', 'the watch is still active two minutes before the check-in');
select is(pg_temp.told(), 'check_in_due check_in', 'the walker is reminded two minutes before the check-in');
select is(pg_temp.sweep(19), 'active started', 'the watch stays active after the reminder');
select is((select count(*) from core.inbox_entries), 1::bigint, 'running the periodic sweep again does not repeat the reminder');
select pg_temp.check_in(19.5);
select is(pg_temp.sweep(37.4), 'active started', 'a check-in restarts the interval');
select is(pg_temp.sweep(37.5), 'active started', 'the watch is still active two minutes before the next check-in');
select is((select count(*) from core.inbox_entries), 2::bigint, 'the next check-in gets its own reminder');
select is(pg_temp.sweep(39.5), 'late check_in', 'a missed check-in makes the watch late');
select pg_temp.check_in(40);
select is(pg_temp.sweep(40.1), 'active check_in', 'checking in after the deadline makes the watch active again');
select is(pg_temp.sweep(60), 'late check_in', 'missing the next check-in makes the watch late again');
select is(pg_temp.sweep(65), 'overdue check_in', 'the watch becomes overdue if the walker does not react within five minutes');
select is(pg_temp.sweep(70), 'alarm check_in', 'an overdue check-in raises an alert');
select is((select array_agg(cause) from core.alerts), '{check_in}', 'the alert''s cause is check_in');

-- Silence: the phone stops sending positions.
select pg_temp.watch(2, p_silence => '10 minutes');
select pg_temp.at_place(3, 100);
select is(pg_temp.sweep(12.9), 'active started', 'the silence timer runs from the last position, not from the start of the walk');
select is(pg_temp.sweep(13), 'late silence', 'ten minutes without a position make the watch late');
select pg_temp.at_place(14, 200);
select is(pg_temp.sweep(15), 'active cleared', 'a new position makes the watch active again');
select is(pg_temp.sweep(24), 'late silence', 'another ten minutes of silence make the watch late again');
select is(pg_temp.sweep(29), 'overdue silence', 'five more minutes of silence make the watch overdue');
select pg_temp.at_place(28, 300);
select is(pg_temp.sweep(34), 'active cleared', 'a delayed position prevents the alarm if it is recent enough and arrives before the alarm is due');
select is(pg_temp.sweep(38), 'late silence', 'silence is counted from the time at which the delayed position was recorded');
select pg_temp.sweep(43);
select is(pg_temp.sweep(48), 'alarm silence', 'continued silence raises an alert');
select is(
    (
        select st_distance(a.geom::geography, tests.town_point(300, 0)::geography) < 1 from core.alerts as a
        where a.cause = 'silence'
    ), true,
    'the alert has the last position'
);
select pg_temp.at_place(49, 350);
select is(pg_temp.sweep(50), 'alarm silence', 'a new position does not end the alarm');

-- Deviation: the walker is off the route if they are more than 60 m from it.
select pg_temp.watch(3, p_deviation_m => 60);
select pg_temp.at_place(1, 80, 55);
select pg_temp.at_place(1.8, 150, 300);
select pg_temp.at_place(2.4, 160, 300);
select pg_temp.at_place(2.5, 200, 300, 290);
select is(pg_temp.sweep(2.6), 'active started', 'two positions off the route are not yet a deviation');
select pg_temp.at_place(3, 240, 0);
select pg_temp.at_place(4, 320, 100, 45);
select pg_temp.at_place(5, 400, 100, 45);
select pg_temp.at_place(6, 480, 100, 45);
select is(pg_temp.sweep(6), 'active started', 'positions whose accuracy radius reaches to within 60 m of the route are not a deviation');
select pg_temp.at_place(7, 560, 100);
select pg_temp.at_place(7.2, 570, 100);
select pg_temp.at_place(7.4, 580, 100);
select is(pg_temp.sweep(7.4), 'active started', 'being off the route for less than half a minute is not a deviation');
select pg_temp.at_place(7.9, 590, 100);
select is(pg_temp.sweep(7.9), 'late deviation', 'at least three positions off the route that span at least half a minute are a deviation');
select is(pg_temp.told(), 'late deviation', 'the walker is notified of the deviation');
select pg_temp.at_place(8.2, 600, 55);
select is(pg_temp.sweep(8.2), 'late deviation', 'a position just inside the limit does not clear the deviation');
select pg_temp.at_place(8.5, 600, 40);
select is(pg_temp.sweep(8.5), 'active cleared', 'a position well inside the limit clears the deviation');
select pg_temp.at_place(10, 600, 200);
select pg_temp.at_place(11, 600, 250);
select pg_temp.at_place(12, 600, 300);
select is(pg_temp.sweep(12), 'late deviation', 'leaving the route again is a new deviation');
select pg_temp.check_in(13);
select pg_temp.at_place(14, 600, 400);
select is(pg_temp.sweep(30), 'active check_in', 'after a check-in, staying off the route does not make the watch late again');
select pg_temp.at_place(31, 700, 0);
select pg_temp.at_place(32, 700, 200);
select pg_temp.at_place(33, 700, 250);
select pg_temp.at_place(34, 700, 300);
select is(pg_temp.sweep(34), 'late deviation', 'after the walker has returned to the route, leaving it again makes the watch late');

-- Arrival: the walker must stay within 50 m of the destination for a minute.
select pg_temp.watch(4, p_deviation_m => 60);
select pg_temp.at_place(1, 80);
select pg_temp.at_place(2, 160);
select pg_temp.sweep(2);
select cmp_ok(
    (
        select abs(extract(epoch from w.eta - tests.at(2)) - 840 / 1.33)
        from core.watches as w
        where w.journey_id = tests.walk_id(4)
    ), '<', 5::numeric, 'the ETA is estimated from the remaining distance and the pace'
);
select core.end_alerts(tests.walker(), null, null, 'resolved');
select pg_temp.at_place(11, 980);
select is(pg_temp.sweep(11), 'active started', 'a first position within 50 m of the destination does not count as arriving');
select pg_temp.at_place(11.5, 1000);
select is(pg_temp.sweep(20), 'active started', 'half a minute within 50 m of the destination does not count as arriving');
select pg_temp.at_place(12, 1002);
select is(pg_temp.sweep(21), 'ended arrived', 'a stop of a minute at the destination counts as arriving');

-- Geofences and the battery. The walker should reach one area (arrive), stay inside another (leave) and keep out of a
-- third (enter).
select pg_temp.watch(5, p_battery => 15);
select core.add_geofence(tests.walker(), tests.walk_id(5), tests.walk_id(1), 'arrive', 'Cafe', null, st_x(p), st_y(p), 50, null)
from tests.town_point(300, 0) as p;
select core.add_geofence(
    tests.walker(), tests.walk_id(5), tests.walk_id(2), 'leave', 'Quarter',
    st_asgeojson(st_envelope(st_collect(tests.town_point(-100, -100), tests.town_point(700, 100)))), null, null, null, null
);
select core.add_geofence(tests.walker(), tests.walk_id(5), tests.walk_id(3), 'enter', null, null, st_x(p), st_y(p), 50, null)
from tests.town_point(500, 0) as p;
select pg_temp.at_place(1, 0, 0, 5, 16);
select pg_temp.at_place(4, 300, 0, 5, 14);
select is(pg_temp.sweep(4), 'active started', 'neither entering an arrive geofence nor a low battery makes the watch late');
select results_eq(
    $$select e.event, e.content ->> 'name' from core.journey_events as e
      where e.journey_id = tests.walk_id(5) and e.event in ('geofence', 'battery_low') order by e.seq$$,
    $$values ('geofence', 'Cafe'), ('battery_low', null)$$, 'entering the arrive geofence and the low battery are both recorded as events'
);
select pg_temp.at_place(6, 500);
select is(pg_temp.sweep(6), 'late geofence', 'entering a forbidden area makes the watch late');
select pg_temp.at_place(7, 600);
select is(pg_temp.sweep(7), 'active cleared', 'leaving the forbidden area clears the concern');
select pg_temp.at_place(7.1, 46000);
select pg_temp.at_place(7.2, 600);
select is(pg_temp.sweep(7.2), 'active cleared', 'a GPS jump out of the area that the walker must stay in is ignored');
select pg_temp.at_place(7.3, 500);
select pg_temp.sweep(7.3);
select pg_temp.check_in(7.4);
select is(pg_temp.sweep(7.5), 'active check_in', 'a check-in inside the forbidden area clears the concern');
select pg_temp.at_place(8, 710);
select is(pg_temp.sweep(8), 'active check_in', 'a position 10 m outside an area does not count as leaving it');
select pg_temp.at_place(9, 800);
select is(pg_temp.sweep(9), 'late geofence', 'a position 100 m outside an area counts as leaving it');
select pg_temp.sweep(14);
select pg_temp.at_place(18, 800, 0, 5, 18);
select is(pg_temp.sweep(19), 'alarm geofence', 'an alert is raised if the walker stays outside the area and does not react');

-- Risky streets.
select tests.add_streets();
select pg_temp.watch(6);
select core.add_geofence(tests.walker(), tests.walk_id(6), tests.walk_id(1), 'risk', null, null, null, null, null, 0.5);
select pg_temp.at_place(1, 100);
select is(pg_temp.sweep(1), 'active started', 'a low-risk street does not trigger a risk geofence');
select pg_temp.at_place(3, 300);
select is(pg_temp.sweep(3), 'late geofence', 'a risky street triggers a risk geofence');
select pg_temp.at_place(5, 30000);
select is(pg_temp.sweep(5), 'late geofence', 'a street of unknown risk does not clear the concern');

-- One bad walk must not make the sweep fail for all the others. This walk starts near the date line, and then gets a
-- position that is too far away to be transformed into the walk's map projection.
select core.start_journey(tests.walker(), tests.walk_id(7), 179.9, 0, 179.95, 0, tests.at(0));
select core.watch_journey(
    tests.walker(), tests.walk_id(7), tests.at(0), null, null, '10 minutes', '5 minutes', 15, null, null, tests.at(0)
);
select core.record_points(tests.walker(), tests.walk_id(7), json_build_array(json_build_object(
    'recorded_at', tests.at(5), 'lon', 90, 'lat', 0, 'battery_pct', 50
)));
select is(pg_temp.sweep(6), 'active started', 'a position that cannot be projected does not fail the sweep');
select is(pg_temp.sweep(15), 'late silence', 'a position that cannot be projected only resets the silence timer');
