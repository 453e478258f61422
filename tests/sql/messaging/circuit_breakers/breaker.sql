-- Tests the circuit breaker for external services. When a service keeps failing, the breaker opens and all processes
-- stop calling it. After a backoff, one call at a time is allowed as a probe, to see whether the service has recovered.
select plan(38);

create function pg_temp.ask(p_account text default '', p_is_alarm boolean default false) returns json language sql as $$
select tasks.begin_outbound('gemini', p_account, p_is_alarm, '10 s')
$$;
create function pg_temp.fail(p_times integer, p_account text default '', p_call json default null) returns void language sql as $$
select tasks.end_outbound('gemini', p_account, (p_call ->> 'call_id')::uuid, 'failed', 'HTTP 503') from generate_series(1, p_times)
$$;
create function pg_temp.state(p_account text default '') returns text language sql security definer set search_path = ops, public as $$
select h.state from ops.outbound_health as h where h.service = 'gemini' and h.account = p_account
$$;
create function pg_temp.wait(p_time interval) returns void language sql security definer set search_path = core, public as $$
update core.outbound_services set
    opened_at = opened_at - p_time, open_until = open_until - p_time, tried_at = tried_at - p_time,
    limited_until = limited_until - p_time, failed_at = failed_at - p_time;
update core.outbound_turns set taken_at = taken_at - p_time
$$;
create temporary table calls (name text, call json);
grant all on calls to public;
set local role worker;

-- The service fails.
select is(pg_temp.ask()::jsonb, '{"call_id": null, "wait_s": 0, "is_trial": false, "is_noted": false}', 'a call to a healthy service is allowed');
select pg_temp.fail(4);
select is(pg_temp.ask() ->> 'is_noted', 'true', 'after a failure, is_noted tells the next caller to report its outcome even if it succeeds');
select is(pg_temp.state(), 'failing', 'operators see a service with failures as failing');
select tasks.end_outbound('gemini', '', null, 'answered');
select is(pg_temp.state(), 'well', 'a successful response resets the state');
select pg_temp.fail(4);
select is(pg_temp.ask() ->> 'refused', null, 'four failures in a row leave the breaker closed');
select pg_temp.fail(1);
select is(pg_temp.ask() ->> 'refused', 'down', 'five failures open the breaker');
select cmp_ok((pg_temp.ask() ->> 'retry_after_s')::float8, '>=', 0.5::float8, 'a refused caller learns when to retry');
select is(pg_temp.ask('another model') ->> 'refused', null, 'the breaker for another account at the same service stays closed');
reset role;
set local role operator;
select results_eq(
    $$select state, error, failures, failing_since <= failed_at, next_try_at is not null from ops.outbound_health$$,
    $$values ('down', 'HTTP 503', 5, true, true)$$,
    'an operator sees the error, when the failures began, and the time of the next probe'
);
reset role;
set local role worker;

-- One call probes the service.
select pg_temp.wait('1 minute');
insert into calls values ('first', pg_temp.ask());
select is(call ->> 'is_noted', 'true', 'one call may probe the service after the backoff') from calls;
select is(pg_temp.ask() ->> 'refused', 'down', 'other calls are refused during the probe');
select pg_temp.fail(3);
select is(pg_temp.ask() ->> 'refused', 'down', 'failures of calls that began before the breaker opened change nothing');
select pg_temp.fail(1, '', call) from calls;
select is(pg_temp.ask() ->> 'refused', 'down', 'a failed probe opens the breaker again');
select pg_temp.wait('1 minute');
update calls set call = pg_temp.ask();
select tasks.end_outbound('gemini', '', (call ->> 'call_id')::uuid, 'unused') from calls;
select is(pg_temp.ask() ->> 'refused', null, 'if the probing call is not made after all, the next call may probe');
select is(pg_temp.ask() ->> 'refused', 'down', 'other calls are refused while the replacement probe is running');
select pg_temp.wait('6 s');
update calls set call = pg_temp.ask();
select is(call ->> 'refused', null, 'the probe of a dead process expires') from calls;
select tasks.end_outbound('gemini', '', (call ->> 'call_id')::uuid, 'answered') from calls;
select is(pg_temp.ask()::jsonb, '{"call_id": null, "wait_s": 0, "is_trial": false, "is_noted": false}', 'a successful probe closes the breaker for all callers');

-- Calls for alerts have a shorter backoff.
select pg_temp.fail(5);
reset role;
update core.outbound_services set open_until = clock_timestamp() + interval '1 hour';
set local role worker;
select is(pg_temp.ask('', true) ->> 'refused', 'down', 'an open breaker refuses alerts too');
select cmp_ok((pg_temp.ask('', true) ->> 'retry_after_s')::float8, '<=', 2.1::float8, 'a refused call for an alert is told to retry within 2 s');
select pg_temp.wait('2.1 s');
select is(pg_temp.ask() ->> 'refused', 'down', 'calls that are not for alerts wait for the full backoff');
select is(pg_temp.ask('', true) ->> 'refused', null, 'an alert may probe the service after 2 s');
select is(pg_temp.ask('', true) ->> 'refused', 'down', 'only one alert probes at a time');
select pg_temp.wait('2.1 s');
select is(pg_temp.ask('', true) ->> 'refused', null, 'if a probe hangs, the next alert may probe after another 2 s');

-- Simulate a failover from a primary whose clock was an hour fast, so that the stored times lie in the future.
select pg_temp.wait('-1 hour');
select is(pg_temp.ask('', true) ->> 'refused', null, 'times that a fast clock wrote do not block a call for an alert');
select tasks.end_outbound('gemini', '', null, 'answered');

-- The service works but rate-limits us.
select tasks.end_outbound('gemini', '', null, 'limited', 'HTTP 429', '40 s');
select is(pg_temp.state(), 'limited', 'a 429 response marks the service as limited');
select is(pg_temp.ask() ->> 'refused', 'limit', 'calls that are not for alerts are refused while the service rate-limits us');
select cmp_ok((pg_temp.ask() ->> 'retry_after_s')::float8, '>=', 39::float8, 'the retry time follows the service''s Retry-After');
select is(pg_temp.ask('', true) ->> 'refused', null, 'calls for alerts are still allowed while the service rate-limits us');
select pg_temp.wait('41 s');
select is(pg_temp.ask() ->> 'refused', null, 'a limited service is called again after its Retry-After');
select tasks.end_outbound('gemini', '', null, 'limited', 'HTTP 429', '3 days');
select pg_temp.wait('61 min');
select is(pg_temp.ask() ->> 'refused', null, 'a Retry-After of three days is capped at an hour');

-- An account name can contain any characters.
select pg_temp.fail(5, e'é/alarm\\''"%s\n; --');
select is(pg_temp.ask(e'é/alarm\\''"%s\n; --') ->> 'refused', 'down', 'the breaker works for an account name with special characters');
select is(pg_temp.ask('é') ->> 'refused', null, 'the breaker stays closed for an account whose name is a prefix of the failing account''s name');

-- Breaker state that is over a week old is deleted.
select is(tasks.tidy(100), 0, 'state from the last week is kept');
select pg_temp.wait('8 days');
select cmp_ok(tasks.tidy(100), '>', 2, 'older state is deleted');
select is(pg_temp.state(), null, 'the deleted service is no longer listed');
select is(tasks.tidy(100), 0, 'a second cleanup deletes nothing');
reset role;

insert into core.reply_looks (provider, looked_at, seen_until) values ('polled', now(), now() - interval '2 days');
insert into core.taken_replies (provider, reply_id, taken_at) values
('gateway', 'old', now() - interval '2 days'), ('gateway', 'new', now()),
('polled', 'old', now() - interval '4 days'), ('polled', 'unpolled', now() - interval '2 days');
select tasks.tidy(100);
select bag_eq(
    'select reply_id from core.taken_replies', array['new', 'unpolled'], 'ids of replies go after a day, unless a poll may still return them'
);

-- Privileges.
set local role authenticator;
select lives_ok('select pg_temp.ask()', 'the API''s login can call begin_outbound');
reset role;
