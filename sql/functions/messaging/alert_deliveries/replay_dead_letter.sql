create or replace function ops.replay_dead_letter(p_delivery_id uuid) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
begin
    perform core.limit_idle_time();
    perform core.lock_walker(d.user_id) from core.alert_deliveries as d where d.delivery_id = p_delivery_id;
    -- Set attempts to 1 instead of 0. The worker then treats the delivery as a retry, and first asks the provider
    -- whether the message was sent after all.
    update core.alert_deliveries as d set
        state = 'queued', is_dead = false, attempts = 1, claimed_until = null, next_attempt_at = clock_timestamp()
    where d.delivery_id = p_delivery_id and d.is_dead and d.address is not null
        and not exists (
            select from core.alert_deliveries as o
            where o.alert_id = d.alert_id and o.contact_id = d.contact_id and o.address_digest = d.address_digest
                and o.state = 'queued'
        )
        -- Skip a call for help whose alert has ended. Such a message would never be sent (see
        -- core.sendable_deliveries), so queuing it would only make it disappear from ops.dead_letters.
        and (d.kind not in ('alert', 'duress', 'updated', 'reminder') or exists (
            select from core.alerts as a
            where a.alert_id = d.alert_id and a.ended_at is null
        ))
    returning d.* into v_delivery;
    if not found then
        return false;
    end if;
    delete from core.delivery_providers as p where p.delivery_id = p_delivery_id;
    perform core.wake_for_delivery(v_delivery);
    perform core.append_alert_event(v_delivery.alert_id, 'replayed', p_delivery_id, jsonb_build_object('channel', v_delivery.channel));
    return true;
end
$$;

comment on function ops.replay_dead_letter(uuid) is
'Queues an abandoned alert message (ops.dead_letters) again, with a new set of retries at every provider. Returns false if the delivery is not a dead letter, its address was erased or has a message waiting, or it is a call for help whose alert has ended.';
grant execute on function ops.replay_dead_letter(uuid) to operator;
