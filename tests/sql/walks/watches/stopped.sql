-- The optional concern that the walker has stopped moving, and a backlog of positions.
select plan(9);

-- Send a position every 30 s between two minutes of a walk that began an hour ago, sweeping after each.
create function pg_temp.go(n integer, p_from integer, p_until integer, p_lat float8, p_mps float8) returns text language plpgsql as $$
declare
    v_at timestamptz;
begin
    for v_s in p_from * 60..p_until * 60 by 30 loop
        v_at := now() - interval '1 hour' + make_interval(secs => v_s);
        perform core.record_points(tests.id(0), tests.id(n), json_build_array(json_build_object(
            'recorded_at', v_at, 'lon', -77.03 + 0.0002 * sin(v_s), 'lat', p_lat + (v_s - p_from * 60) * p_mps / 111000, 'accuracy_m', 15
        )));
        perform core.sweep_journeys(v_at, 10);
    end loop;
    return (select w.state || ' ' || w.reason from core.watches as w where w.journey_id = tests.id(n));
end
$$;
create function pg_temp.watch(n integer, p_still_after interval) returns void language sql as $$
select core.start_journey(tests.id(0), tests.id(n), -77.03, 38.9, -77.03, 38.99, now() - interval '1 hour');
select core.watch_journey(
    tests.id(0), tests.id(n), null, null, null, '10 minutes', '5 minutes', null, null, null, now() - interval '1 hour', false, p_still_after
);
$$;

select pg_temp.watch(1, null);
select is(pg_temp.go(1, 0, 7, 38.9, 0), 'active started', 'without still_after, standing still is no concern');
delete from core.watches;
select pg_temp.watch(2, '5 minutes');
select is(pg_temp.go(2, 0, 8, 38.9, 0.5), 'active started', 'a slow walker has not stopped');
select is(pg_temp.go(2, 9, 14, 38.9022, 0), 'late stopped', 'a walker who stays in one place is warned, although her positions scatter');
select is(pg_temp.go(2, 15, 16, 38.9023, 1.4), 'active cleared', 'walking on ends the concern');
select is(pg_temp.go(2, 17, 33, 38.904, 0), 'overdue stopped', 'without an answer, the concern goes on');
select tasks.sound_alarm(now());
select is((select a.cause from core.alerts as a), 'stopped', 'the alarm names the cause');
select throws_ok($$select pg_temp.watch(3, '1 second')$$, 'SR018', null, 'still_after has a lower limit');

delete from core.watches;
select pg_temp.watch(4, null);
select core.record_points(tests.id(0), tests.id(4), json_agg(json_build_object(
    'recorded_at', now() - make_interval(secs => n * 2), 'lon', -77.03, 'lat', 38.9
))) from generate_series(1, 1500) as n;
select is(
    array[core.sweep_journeys(now(), 10) ->> 'is_more', core.sweep_journeys(now(), 10) ->> 'is_more'], '{true,false}',
    'a backlog of positions is read without a pause'
);
select is_empty(
    $$select * from core.journey_events where journey_id = tests.id(4) and state = 'late'$$, 'the old part of a backlog does not look like silence'
);
