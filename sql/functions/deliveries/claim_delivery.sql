create or replace function tasks.claim_delivery(p_delivery_id uuid, p_lease interval default '10 s') returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
    v_waits_until timestamptz;
begin
    perform core.lock_walker(d.user_id, 'shared') from core.alert_deliveries as d where d.delivery_id = p_delivery_id;
    -- If two workers compete, the second waits for the row lock and then finds the delivery claimed.
    update core.sendable_deliveries as d set
        attempts = d.attempts + 1, claim_id = gen_random_uuid(), claimed_until = clock_timestamp() + p_lease
    where d.delivery_id = p_delivery_id and (d.claimed_until is null or d.claimed_until <= clock_timestamp())
    returning d.* into v_delivery;
    if not found then
        return null;
    end if;
    if not core.has_consent(v_delivery.alert_id, v_delivery.contact_id, v_delivery.recipient_id, v_delivery.address, true)
        -- "Someone is helping" is no longer true once the escalation has begun again.
        or v_delivery.kind = 'acknowledged' and not exists (select from core.alerts as a where a.alert_id = v_delivery.alert_id and a.state = 'acknowledged')
        or v_delivery.channel in (select k.channel from core.channels as k where k.address_kind in ('topic', 'chat'))
        and core.messenger_address(v_delivery) is null
    then
        update core.alert_deliveries as d set state = 'cancelled', attempts = d.attempts - 1, claimed_until = null
        where d.delivery_id = p_delivery_id;
        return null;
    end if;
    v_waits_until := core.repeat_waits_until(v_delivery);
    if v_delivery.kind in ('cancelled', 'resolved') then
        -- If she has pressed again, only the end of that countdown shows whether the all-clear is true.
        select max(a.due_at) + interval '3 seconds' into v_waits_until from core.alerts as a
        where a.user_id = v_delivery.user_id and a.state = 'countdown' and not a.is_drill;
    end if;
    if v_waits_until > clock_timestamp() then
        update core.alert_deliveries as d set attempts = d.attempts - 1, claimed_until = null, next_attempt_at = v_waits_until
        where d.delivery_id = p_delivery_id;
        return null;
    end if;
    -- Give up on the delivery if all its attempts are used up without any reported result. That happens if the worker
    -- was killed during each attempt, and without this check the delivery would be retried forever.
    if v_delivery.attempts > (select p.attempts from core.delivery_policies as p where p.channel = v_delivery.channel) then
        perform core.note_failed(v_delivery.claim_id, 'no attempt came to its end', null, true);
        return null;
    end if;
    if v_delivery.endpoint_id is not null and not exists (
        select from core.notification_endpoints as e where e.endpoint_id = v_delivery.endpoint_id
    ) then
        perform core.note_failed(v_delivery.claim_id, 'the browser or webhook was removed', null, true);
        return null;
    end if;
    return core.delivery_message(v_delivery);
end
$$;

comment on function tasks.claim_delivery(uuid, interval) is
'Claims a due delivery for the duration p_lease. Returns the message to send, and the claim_id with which the worker reports the result. Returns null if there is nothing to send: the delivery is not due, another worker has claimed it, it has been sent, given up, cancelled or postponed, or the contact''s consent has ended. The returned attempt count includes this attempt. From the second attempt on, the worker first asks the provider whether it already has the message.';
alter function tasks.claim_delivery(uuid, interval) owner to saferoute_tasks;
grant execute on function tasks.claim_delivery(uuid, interval) to worker;
