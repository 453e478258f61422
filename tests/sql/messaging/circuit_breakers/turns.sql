-- The rate and concurrency limits for an external service are shared by all processes that call it.
select plan(23);

create function pg_temp.ask(
    p_service text, p_per_second float8, p_burst float8 default 1, p_patience interval default '0',
    p_cost integer default 1, p_is_alarm boolean default false
) returns json language sql as $$
select tasks.begin_outbound(p_service, '', p_is_alarm, '10 s', p_patience, p_per_second, p_burst, p_cost)
$$;
create function pg_temp.admitted(p_times integer, p_service text, p_burst float8, p_is_alarm boolean default false)
returns bigint language sql as $$
select count(*) filter (where pg_temp.ask(p_service, 0.001, p_burst, '0', 1, p_is_alarm) ->> 'refused' is null)
from generate_series(1, p_times)
$$;
create function pg_temp.wait(p_time interval) returns void language sql security definer set search_path = core, public as $$
update core.outbound_turns set
    taken_at = taken_at - p_time, turns = array(select t - p_time from unnest(turns) with ordinality as o (t, n) order by n);
update core.outbound_calls set ends_by = ends_by - p_time
$$;
create temporary table calls (call json);
grant all on calls to public;
set local role worker;

-- Each call takes a turn, which is one slot in the rate limit's sliding window.
select is(pg_temp.admitted(50, 'twilio', 10), 10::bigint, 'a burst is admitted up to its limit');
select is(pg_temp.admitted(50, 'twilio', 30, true), 30::bigint, 'calls for alerts have a rate limit separate from that of other calls');
select is(pg_temp.admitted(50, 'gemini', 10), 10::bigint, 'each service has a separate rate limit');
select cmp_ok((pg_temp.ask('twilio', 0.001, 10) ->> 'retry_after_s')::float8, '>', 9000::float8, 'once the window is full, the next call must wait until the oldest call leaves it');
select pg_temp.wait('9999 s');
select is(pg_temp.admitted(3, 'twilio', 10), 0::bigint, 'no call is admitted a second before the window ends');
select pg_temp.wait('2 s');
select is(pg_temp.admitted(50, 'twilio', 10), 10::bigint, 'a full burst is admitted after the window ends');

-- A caller that is willing to wait is told how long to wait for its turn. The limit here is one call per second.
select is((pg_temp.ask('smtp', 1, 1, '5 s') ->> 'wait_s')::numeric, 0::numeric, 'the first call need not wait');
select is(round((pg_temp.ask('smtp', 1, 1, '5 s') ->> 'wait_s')::numeric), 1::numeric, 'the second call waits for one second');
select is(round((pg_temp.ask('smtp', 1, 1, '5 s') ->> 'wait_s')::numeric), 2::numeric, 'the third call waits for two seconds');
select is(pg_temp.ask('smtp', 1, 1, '1 s') ->> 'refused', 'limit', 'a call is refused if its turn is further away than it is willing to wait');
select is(round((pg_temp.ask('smtp', 1, 1, '5 s') ->> 'wait_s')::numeric), 3::numeric, 'a refused call does not lengthen the wait of the next call');

-- One call can use several turns. For example, a long SMS uses one turn for each of its parts.
select is(pg_temp.ask('parts', 0.5, 30, '0', 18) ->> 'refused', null, 'a call of 18 parts fits a limit of 30');
select is(pg_temp.ask('parts', 0.5, 30, '0', 13) ->> 'refused', 'limit', '13 more parts exceed the limit of 30');
select is(pg_temp.ask('parts', 0.5, 30, '0', 12) ->> 'refused', null, '12 more parts fit the limit of 30');
select pg_temp.wait('61 s');
select is(pg_temp.ask('parts', 0.5, 30, '0', 99) ->> 'refused', null, 'a call larger than the limit is admitted into an empty window');
select is(pg_temp.ask('parts', 0.5, 30) ->> 'refused', 'limit', 'an oversized call uses up the whole window');

-- Refused callers get staggered retry times.
select results_eq(
    $$select round((pg_temp.ask('slow', 0.1) ->> 'retry_after_s')::numeric, -1) from generate_series(1, 4)$$,
    '{null,10,20,30}'::numeric[],
    'each refused caller gets a different retry time'
);
select cmp_ok(
    (select max((pg_temp.ask('slow', 0.1) ->> 'retry_after_s')::numeric) from generate_series(1, 50)), '<=', 82::numeric,
    'retry times stay within 82 seconds even if 50 callers are refused'
);
select pg_temp.wait('-1 hour');
select is(pg_temp.ask('slow', 0.1) ->> 'refused', null, 'after a failover, turns that a primary with a fast clock dated in the future do not block calls');

-- Concurrent calls.
insert into calls select tasks.begin_outbound('webhook', 'x.example', true, '8 s', p_at_once => 2) from generate_series(1, 3);
select is((select array_agg(call ->> 'refused' order by call ->> 'refused') from calls), '{busy,null,null}'::text[], 'a third concurrent call is refused as busy');
select is(tasks.begin_outbound('webhook', 'y.example', true, '8 s', p_at_once => 2) ->> 'refused', null, 'the concurrency limit applies to each host separately');
select tasks.end_outbound('webhook', 'x.example', (call ->> 'call_id')::uuid, 'answered') from calls
where call ->> 'call_id' = (select min(c.call ->> 'call_id') from calls as c);
select is(tasks.begin_outbound('webhook', 'x.example', true, '8 s', p_at_once => 2) ->> 'refused', null, 'a finished call frees its slot');
select pg_temp.wait('9 s');
select is(tasks.begin_outbound('webhook', 'x.example', true, '8 s', p_at_once => 2) ->> 'refused', null, 'the slot of a call that never reports its outcome is freed when the call''s timeout has passed');
reset role;
