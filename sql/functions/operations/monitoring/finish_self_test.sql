create or replace function ops.finish_self_test(p_alert_id uuid, p_problem text, p_may_wait boolean) returns text
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
    v_problem text;
begin
    if not exists (select from core.self_test as t where t.running_id = p_alert_id) then
        return 'replaced';
    end if;
    select d.* into v_delivery from core.alert_deliveries as d
    where d.alert_id = p_alert_id and d.user_id = core.self_test_user()
    order by d.sent_at nulls last
    limit 1;
    if p_may_wait and p_problem is null and v_delivery.state = 'queued' then
        return 'waiting';
    end if;
    v_problem := case
        when p_problem is not null then p_problem
        -- The test SOS needs no watch and no countdown. The heartbeat must also stop if only those are broken.
        when v_delivery.sent_at is not null then
            'The test SOS arrived, but real alarms are held up. ' || (select min(o.problem) from core.overdue_work() as o)
        when not exists (select from core.alerts as a where a.alert_id = p_alert_id) then
            'The public address accepted the test SOS, but it is not in this database. Check that SAFEROUTE_PUBLIC_URL leads to this installation.'
        when v_delivery.delivery_id is null then
            'The test SOS was stored, but no message was queued for it. Check the first tier in ops.escalation_steps.'
        when v_delivery.attempts = 0 then
            'The test SOS was stored and queued, but no worker took it, so alerts reach nobody. Start the workers of the queue alarm (worker-alarm).'
        else format(
            'A worker took the test SOS, but did not deliver it (%s). Read the log of worker-alarm.',
            coalesce(v_delivery.error, 'it reported no result'))
    end;
    update core.self_test as t set
        running_id = null,
        problem = v_problem,
        outage = case
            when upper_inf(t.outage) and p_problem is null
                then tstzrange(lower(t.outage), greatest(lower(t.outage), clock_timestamp()))
            -- If no test has ever passed, a setting is wrong.
            when upper_inf(t.outage) or p_problem is null or t.passed_at is null then t.outage
            else tstzrange(t.started_at, null)
        end,
        failures = case when v_problem is null then 0 else t.failures + 1 end,
        passed_at = case when v_problem is null then clock_timestamp() else t.passed_at end,
        duration = case when v_problem is null then v_delivery.sent_at - t.started_at else t.duration end
    where t.running_id = p_alert_id;
    if not found then
        return 'replaced';
    end if;
    perform core.clear_self_test();
    return case when v_problem is null then 'passed' else 'failed' end;
end
$$;

comment on function ops.finish_self_test(uuid, text, boolean) is
'Records the result of the running self-test and deletes its rows. p_problem says why the SOS could not be sent, or is null if the API accepted it. Returns passed or failed. It changes nothing and returns waiting if p_may_wait is true and the message is still under way, or replaced if this test is no longer the running one.';
grant execute on function ops.finish_self_test(uuid, text, boolean) to saferoute_tasks;
