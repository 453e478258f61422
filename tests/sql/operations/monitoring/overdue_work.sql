-- Tests that an operator learns of walks and alerts whose deadlines pass although the queues are empty.
select plan(10);

create function pg_temp.concern(p_concern text) returns text language sql as $$
select concat_ws(': ', c.state, c.says[1]) from ops.concerns() as c where c.concern = p_concern
$$;
create function pg_temp.self_test() returns text language plpgsql as $$
declare
    v_alert_id uuid;
begin
    update core.self_test set started_at = started_at - interval '2 minutes';
    v_alert_id := tasks.begin_self_test() ->> 'alert_id';
    perform set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', core.self_test_user())::text, true);
    perform api.raise_sos(v_alert_id);
    perform tests.send_due();
    return tasks.finish_self_test(v_alert_id, null, false);
end
$$;

select tests.name_contacts();
select tests.zoe();
select api.start_journey('00000000-0000-7000-8000-000000000031', -77.03, 38.9);
select api.watch_journey('00000000-0000-7000-8000-000000000031', check_in_every => '10 minutes');
reset role;

update core.watches set next_look_at = now() - interval '1 hour';
select is(pg_temp.concern('workers'), 'green', 'a watch that has just changed its state is not overdue, however old its deadline is');
update core.watches set state_since = now() - interval '1 hour';
select alike(pg_temp.concern('workers'), 'red: Watched walks %', 'a watch that no sweep checks is red');
select is(pg_temp.self_test(), 'failed', 'the self-test fails meanwhile, which stops the heartbeat');
select tasks.sweep_journeys();
select is(pg_temp.self_test(), 'passed', 'the self-test passes once the sweep has caught up');

update core.watches set state = 'overdue', reason = 'check_in', starts_at = state_since, checked_in_at = state_since, next_look_at = now();
select tasks.sweep_journeys();
select alike(pg_temp.concern('workers'), 'red: Watched walks %', 'a watch is red if it is checked but its alarm is not raised');
delete from core.watches;

select tests.zoe();
select api.raise_sos('00000000-0000-7000-8000-000000000021', countdown_s => 10);
reset role;
select is(pg_temp.concern('workers'), 'green', 'an SOS within its countdown is not overdue');
select tests.pass('45 seconds');
select alike(pg_temp.concern('workers'), 'red: Alerts %', 'an SOS that stays in its countdown is red');
select cmp_ok((tasks.overdue_work() ->> 'alerts')::float8, '>=', 35::float8, 'the metric says for how long');
select tests.escalate();
select is(pg_temp.concern('workers'), 'green', 'the concern ends once the alert has escalated');
select alike(pg_temp.concern('undelivered_alerts'), 'red: % no contact: 1.%', 'an alert that has reached nobody is a concern');
