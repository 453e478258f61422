create or replace function ops.begin_self_test() returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_user_id constant uuid := core.self_test_user();
    v_test core.self_test;
begin
    select t.* into strict v_test from core.self_test as t for update;
    -- Every scheduler asks once a minute. So a test runs every second minute, and every minute after a failure. A
    -- start in the future means that the clock was set back, which must not suspend the test.
    if clock_timestamp() - v_test.started_at between '0'
        and (case when v_test.failures = 0 then interval '90 s' else interval '50 s' end)
    then
        return null;
    end if;
    if v_test.running_id is not null then
        v_test.failures := v_test.failures + 1;
        v_test.problem := 'The worker that ran the test did not finish it. Read the log of worker-default.';
    end if;
    update core.self_test as t set
        started_at = clock_timestamp(), running_id = core.uuid_v7(), failures = v_test.failures, problem = v_test.problem
    returning t.* into v_test;
    perform core.clear_self_test();
    -- The account is its own contact, and has one webhook. No message goes to the e-mail address (core.alert_steps).
    insert into core.contacts (contact_id, user_id, name, from_name, channel, address, language, priority, state, contact_user_id)
    values (core.uuid_v7(), v_user_id, 'Self-test', 'Self-test', 'email', 'nobody@self-test.invalid', 'en', 1, 'accepted', v_user_id);
    insert into core.notification_endpoints (endpoint_id, user_id, channel, url, secret)
    values (core.uuid_v7(), v_user_id, 'webhook', 'saferoute:self-test', core.random_token());
    return json_build_object('user_id', v_user_id, 'alert_id', v_test.running_id);
end
$$;

comment on function ops.begin_self_test() is
'Starts a self-test if one is due, and gives the built-in account its receiver. Returns the account and the id of the SOS to send, or null if no test is due. A test that was never finished counts as failed.';
grant execute on function ops.begin_self_test() to saferoute_tasks;
