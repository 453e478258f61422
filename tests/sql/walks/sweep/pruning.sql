-- Tests partition pruning: the queries that check a watched walk must plan only the recent daily partitions of
-- core.journey_points. Without pruning, planning a month of partitions takes most of the CPU time in a large city.
select plan(3);

-- Count the partitions older than four days that this transaction has planned. The planner locks every partition that
-- it does not prune, so pg_locks reveals them.
create function pg_temp.old_periods_planned() returns bigint language sql as $$
    select count(*) from core.periods('core.journey_points') as p
    inner join pg_locks as l on l.relation = p.period and l.pid = pg_backend_pid()
    where p.lower_bound < now() - interval '4 days'
$$;

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9) is null as is_null;
select api.watch_journey('00000000-0000-7000-8000-000000000001', now() + interval '1 hour') is null as is_null;
select
    api.record_points(
        '00000000-0000-7000-8000-000000000001',
        json_build_array(json_build_object('recorded_at', clock_timestamp(), 'lon', -77.03, 'lat', 38.9))
    ) is null as is_null;
reset role;
reset session authorization;

select is(tasks.sweep_journeys(now() + interval '20 seconds') ->> 'looked', '1', 'the periodic sweep checks the watched walk');
select is(pg_temp.old_periods_planned(), 0::bigint, 'the sweep plans no partition older than four days');

select (core.newest_point(j)).cell from core.journeys as j;
select is(pg_temp.old_periods_planned(), 0::bigint, 'reading the newest position plans no partition older than four days');
