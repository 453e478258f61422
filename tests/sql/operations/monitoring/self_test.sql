-- Tests the self-test of the alarm: what passes it, what it says when it fails, and that it leaves no trace.
select plan(22);

update core.self_test set installed_at = now();
create function pg_temp.concern() returns text language sql as $$
select concat_ws(': ', c.state, c.says[1]) from ops.concerns() as c where c.concern = 'self_test'
$$;
create function pg_temp.running() returns uuid language sql as $$select t.running_id from core.self_test as t$$;
create function pg_temp.next_test() returns void language sql as $$
update core.self_test set started_at = started_at - interval '2 minutes';
select tasks.begin_self_test();
$$;
create function pg_temp.sos(p_alert_id uuid, p_user_id uuid default core.self_test_user()) returns void language plpgsql as $$
begin
    perform set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', p_user_id)::text, true);
    perform api.raise_sos(p_alert_id);
end
$$;
create function pg_temp.finish(p_problem text default null) returns text language sql as $$
select tasks.finish_self_test(pg_temp.running(), p_problem, false)
$$;
create function pg_temp.row_counts() returns setof text language sql as $$
select c.relname || ' ' || (xpath('//n/text()', query_to_xml(format('select count(*) as n from %s', c.oid::regclass), false, true, '')))[1]::text
from pg_class as c
where c.relnamespace = 'core'::regnamespace and c.relkind = 'r' and not c.relispartition
    and c.relname not in ('manual_changes', 'manual_rows') -- They note this file's own updates.
    and c.relname <> 'live_changes' -- Its rows expire within minutes.
$$;
create temporary table before as select pg_temp.row_counts();

select alike(pg_temp.concern(), 'unknown: %', 'a fresh installation is not red before its first test');
select matches(core.self_test_problem(now() + interval '270 s'), 'scheduler seems to have stopped', 'a stopped scheduler shows within five minutes');
select core.enqueue_task('default', 'self_test', '[]');
update pgmq.q_default set vt = vt - interval '50 s';
select matches(core.self_test_problem(now() + interval '270 s'), 'No worker takes tasks', 'stopped workers are told from a stopped scheduler');
update core.self_test set installed_at = '2020-01-01';
select is(core.self_test_problem(pg_postmaster_start_time() + interval '3 minutes'), null, 'a restart or a restore gives the first test time');

-- The operator's plan for drills costs money, and has no webhook.
update core.escalation_steps set channels = '{sms,email}'
where cause = 'drill';
select isnt(tasks.begin_self_test()::text, null, 'the first test is due at once');
select is(tasks.begin_self_test()::text, null, 'a second scheduler starts no second test');
select pg_temp.sos(pg_temp.running());
select results_eq('select channel, address from core.alert_deliveries', $$values ('webhook', 'saferoute:self-test')$$, 'only the built-in receiver is sent a message');
select is(tasks.finish_self_test(pg_temp.running(), null, true), 'waiting', 'the test waits for the alarm worker');
select tests.pass('31 seconds');
select is(
    array[(ops.activity() #>> '{alerts,open}')::bigint, tasks.unreached_alerts(), (select count(*) from ops.open_alerts)],
    '{0,0,0}', 'the test SOS is not counted as an alert'
);
select tests.send_due();
select is(tasks.finish_self_test(gen_random_uuid(), null, false), 'replaced', 'only the running test can pass');
select is(pg_temp.finish(), 'passed', 'the test passes once its message is sent');
select ok((select age_s < 5 and duration_s is not null from ops.self_test), 'its age and duration are recorded');
select set_eq('select pg_temp.row_counts()', 'table before', 'the test leaves no row behind, and so no charge');

select pg_temp.next_test();
select pg_temp.finish('The gateway is dead.');
select alike(pg_temp.concern(), 'yellow: %', 'one failure, as during a restart, is not red');
select pg_temp.next_test();
select pg_temp.sos(pg_temp.running());
select pg_temp.finish();
select matches(pg_temp.concern(), '^red: The last 2 tests have failed. .* no worker took it', 'a stopped alarm worker is named');

select pg_temp.next_test();
select pg_temp.sos(pg_temp.running());
select tasks.note_failed((tasks.claim_delivery(d.delivery_id) ->> 'claim_id')::uuid, 'no such text', null, true)
from core.alert_deliveries as d;
select is_empty('table ops.dead_letters', 'the test leaves no dead letter');
select pg_temp.finish();
select matches(pg_temp.concern(), 'did not deliver it \(no such text\)', 'a failed delivery is named');

select pg_temp.next_test();
select pg_temp.finish();
select matches(pg_temp.concern(), 'not in this database', 'an address that only says yes does not pass the test');

select pg_temp.next_test();
select pg_temp.next_test();
select matches(pg_temp.concern(), 'did not finish it', 'a test whose worker was killed counts as failed');

select pg_temp.sos(pg_temp.running());
select tests.send_due();
select pg_temp.finish();
select is(pg_temp.concern(), 'green', 'one passed test ends the concern');

select pg_temp.next_test();
select pg_temp.sos(pg_temp.running(), gen_random_uuid());
select is(pg_temp.finish(), 'failed', 'the SOS of a person does not pass the test');
select results_eq('select is_drill from core.alerts', 'values (false)', 'and it stays a real alert');
