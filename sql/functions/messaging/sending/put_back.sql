create or replace function tasks.put_back(p_claim_id uuid, p_why text, p_retry_after_s float8) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_wait constant interval := make_interval(secs => greatest(0, p_retry_after_s));
    v_delivery core.alert_deliveries;
    v_message core.outbound_messages;
begin
    perform core.lock_walker(d.user_id) from core.alert_deliveries as d where d.claim_id = p_claim_id;
    update core.alert_deliveries as d set
        attempts = d.attempts - 1, error = left(p_why, 200), claimed_until = null, next_attempt_at = clock_timestamp() + v_wait
    where d.claim_id = p_claim_id and d.state = 'queued' and d.claimed_until is not null
    returning d.* into v_delivery;
    if found then
        perform core.schedule_review(v_delivery.alert_id, clock_timestamp());
        perform core.wake_for_delivery(v_delivery, v_wait);
        return true;
    end if;
    update core.outbound_messages as m set
        status = 'queued', attempts = m.attempts - 1, error = left(p_why, 200), claimed_until = null,
        next_attempt_at = clock_timestamp() + v_wait
    where m.claim_id = p_claim_id and m.status = 'claimed'
    returning m.* into v_message;
    if found then
        perform core.wake_for_message(v_message, v_wait);
        perform core.fall_back_from_push(v_message);
    end if;
    return v_message.message_id is not null;
end
$$;

comment on function tasks.put_back(uuid, text, float8) is
'Requeues a claimed delivery or message without counting an attempt, because a circuit breaker or rate limit kept the worker from calling the provider. Returns false if another worker now holds the lease.';
alter function tasks.put_back(uuid, text, float8) owner to saferoute_tasks;
grant execute on function tasks.put_back(uuid, text, float8) to worker;
