-- Tests that no watch holds up the others in a sweep, and that the checks stay spread out after an outage.
select plan(12);
set local client_min_messages = error;

create function pg_temp.states() returns text language sql as $$
select string_agg(core.watch_stage(w), ' ' order by w.journey_id) from core.watches as w
$$;
-- Sweeps in batches of two, as a worker does. Returns false if that does not come to an end.
create function pg_temp.sweep(p_after interval) returns boolean language sql as $$
select exists (select from generate_series(1, 10) where tasks.sweep_journeys(now() + p_after, 2) ->> 'is_more' = 'false')
$$;

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select count(api.start_journey(tests.walk_id(n), -77.03, 38.9)) from generate_series(1, 5) as n;
select count(api.watch_journey(tests.walk_id(n), check_in_every => '10 minutes')) from generate_series(1, 5) as n;
reset role;

update core.watches set next_look_at = now() + right(journey_id::text, 1)::integer * interval '3 seconds';
select pg_temp.sweep('1 minute');
select results_eq(
    'select next_look_at - now() from core.watches order by journey_id',
    '{63 s,66 s,69 s,72 s,75 s}'::interval[],
    'watches that are checked together after an outage are not due together again'
);

-- All five walkers have missed a check-in. The first three watches, which fill more than a batch, cannot record that.
update core.watches set
    starts_at = now() - interval '1 hour',
    state_since = now() - interval '1 hour',
    next_look_at = now() - interval '1 minute' + right(journey_id::text, 1)::integer * interval '1 second';
alter table core.journey_events add constraint broken check (right(journey_id::text, 1) > '3') not valid;
select ok(pg_temp.sweep('0'), 'a sweep ends although watches fail');
select is(pg_temp.states(), 'active active active late late', 'the other walkers are warned, and the failed checks change nothing');
select alike((
    select c.state || c.says[1] from ops.concerns() as c
    where c.concern = 'workers'
), 'redWatched walks %', 'the operator is told');
select is(tasks.sweep_journeys(now()) ->> 'failed', '3', 'the next sweep tries the failed watches again');

select pg_temp.sweep('5 minutes');
select ok(pg_temp.sweep('10 minutes'), 'a sweep ends although a whole batch is waiting for its alarms');
select is(count(tasks.sound_alarm(now() + interval '10 minutes')), 2::bigint, 'the other alarms are raised on time') from generate_series(1, 3);

alter table core.journey_events drop constraint broken, add constraint broken check (right(journey_id::text, 1) > '2') not valid;
select
    pg_temp.sweep('601 seconds'),
    pg_temp.sweep('603 seconds');
select is(pg_temp.states(), 'active active late alarm alarm', 'failed watches take turns, so one that is repaired goes on');
select is((select count(failed_at) from core.watches), 2::bigint, 'the repaired watch is no longer marked');

alter table core.journey_events drop constraint broken;
create function pg_temp.refuse() returns trigger language plpgsql as $$begin perform core.fail('SR018'); end$$;
create trigger refuse before insert on core.journey_events for each row execute function pg_temp.refuse();
select is(tasks.sweep_journeys(now() + interval '604 seconds') ->> 'failed', '2', 'an error of our own is isolated too');
drop trigger refuse on core.journey_events;
select pg_temp.sweep('605 seconds');
select is(pg_temp.states(), 'late late late alarm alarm', 'no warning is lost');
select is((
    select c.state from ops.concerns() as c
    where c.concern = 'workers'
), 'green', 'the concern ends with the repair');
