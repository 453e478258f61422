create or replace function core.note_message_failed(
    p_claim_id uuid, p_error text, p_retry_after_s float8, p_is_final boolean, p_is_account_problem boolean default false
) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_message core.outbound_messages;
    v_policy core.delivery_policies;
    v_wait interval;
    v_is_over boolean;
begin
    select m.* into v_message from core.outbound_messages as m where m.claim_id = p_claim_id and m.status = 'claimed' for update;
    if not found then
        return false;
    end if;
    select p.* into strict v_policy from core.delivery_policies as p where p.channel = v_message.channel;
    if p_is_account_problem then
        v_message.attempts := v_message.attempts - 1;
        v_wait := core.account_retry_delay(v_policy, clock_timestamp() - v_message.created_at, p_retry_after_s);
    else
        v_wait := core.attempt_delay(v_policy, v_message.attempts, p_retry_after_s);
    end if;
    v_is_over := p_is_final or v_message.attempts >= v_policy.attempts
        or clock_timestamp() + v_wait >= v_message.not_after;
    update core.outbound_messages as m set
        status = case when v_is_over then 'failed' else 'queued' end,
        parameters = case when v_is_over then '{}' else m.parameters end,
        attempts = v_message.attempts,
        error = left(p_error, 200),
        claimed_until = null,
        next_attempt_at = clock_timestamp() + v_wait
    where m.message_id = v_message.message_id;
    perform core.fall_back_from_push(v_message);
    if p_is_final and p_error = 'endpoint gone' then
        delete from core.notification_endpoints as e where e.endpoint_id = v_message.endpoint_id and e.url = v_message.address;
    end if;
    if not v_is_over then
        perform core.wake_for_message(v_message, v_wait);
    end if;
    return true;
end
$$;

comment on function core.note_message_failed(uuid, text, float8, boolean, boolean) is
'Records a failed attempt of a message, and schedules the retry. The message is given up, and its parameters erased, if the failure is final, its attempts are used up, or it would expire first. A problem with our account at the provider (p_is_account_problem) uses up no attempt. p_error must not contain an address.';
grant execute on function core.note_message_failed(uuid, text, float8, boolean, boolean) to saferoute_tasks;
