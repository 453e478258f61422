create or replace function core.schedule_delivery_retry(
    p_delivery core.alert_deliveries, p_error text, p_retry_after_s float8, p_is_final boolean, p_is_account_problem boolean
) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_waited constant interval := clock_timestamp() - greatest(p_delivery.queued_at, p_delivery.due_at);
    v_policy core.delivery_policies;
    v_is_dead boolean;
    v_wait interval;
begin
    select p.* into strict v_policy from core.delivery_policies as p where p.channel = p_delivery.channel;
    if p_is_account_problem then
        v_is_dead := p_is_final or v_waited >= interval '1 day';
        v_wait := core.account_retry_delay(v_policy, v_waited, p_retry_after_s);
    else
        v_is_dead := p_is_final or p_delivery.attempts >= v_policy.attempts;
        v_wait := core.attempt_delay(v_policy, p_delivery.attempts, p_retry_after_s);
    end if;
    update core.alert_deliveries as d set
        state = case when v_is_dead then 'failed' else 'queued' end,
        is_dead = v_is_dead,
        attempts = d.attempts - (p_is_account_problem and not v_is_dead)::integer,
        error = left(p_error, 200),
        claimed_until = null,
        next_attempt_at = case when v_is_dead then d.next_attempt_at else clock_timestamp() + v_wait end
    where d.delivery_id = p_delivery.delivery_id;
    if not v_is_dead then
        perform core.wake_for_delivery(p_delivery, v_wait);
    end if;
    perform core.schedule_review(p_delivery.alert_id, clock_timestamp());
    return v_is_dead;
end
$$;

comment on function core.schedule_delivery_retry(core.alert_deliveries, text, float8, boolean, boolean) is
'Schedules the retry of a failed delivery, with the backoff of core.attempt_delay. Returns true if the delivery is given up instead, because the failure is final or the attempts of core.delivery_policies are used up. A problem with our account at the provider, or its outage (both p_is_account_problem), uses up no attempt: the delivery is retried after core.account_retry_delay, for up to a day.';
grant execute on function core.schedule_delivery_retry(core.alert_deliveries, text, float8, boolean, boolean) to saferoute_tasks;
