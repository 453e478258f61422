create or replace function core.note_failed(
    p_claim_id uuid, p_error text, p_retry_after_s float8, p_is_final boolean, p_is_account_problem boolean default false
) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
    v_is_dead boolean;
begin
    perform core.lock_walker(d.user_id) from core.alert_deliveries as d where d.claim_id = p_claim_id;
    select d.* into v_delivery
    from core.alert_deliveries as d
    where d.claim_id = p_claim_id and d.state = 'queued' and d.claimed_until is not null
    for update;
    if not found then
        return false;
    end if;
    v_is_dead := core.schedule_delivery_retry(v_delivery, p_error, p_retry_after_s, p_is_final, p_is_account_problem);
    -- Unregister a browser or app if the push service reports that it no longer exists. Keep a webhook, which may
    -- merely be misconfigured.
    if p_is_final and p_error = 'endpoint gone' and v_delivery.channel in (select k.channel from core.channels as k where k.address_kind = 'device') then
        delete from core.notification_endpoints as e where e.endpoint_id = v_delivery.endpoint_id and e.url = v_delivery.address;
    end if;
    delete from core.contact_messengers as m
    where p_is_final and p_error = 'endpoint gone'
        and m.contact_id = v_delivery.contact_id and m.contact_address = v_delivery.address and m.channel = v_delivery.channel;
    -- Record a problem with our account at the provider only once in the alert's event log, because the message can be
    -- retried hundreds of times with the same error.
    if p_is_account_problem and not v_is_dead and v_delivery.error = left(p_error, 200) then
        return true;
    end if;
    perform core.append_alert_event(v_delivery.alert_id, 'failed', v_delivery.delivery_id, jsonb_build_object(
        'channel', v_delivery.channel, 'attempt', v_delivery.attempts, 'error', left(p_error, 200), 'final', v_is_dead
    ));
    return true;
end
$$;

comment on function core.note_failed(uuid, text, float8, boolean, boolean) is
'Records a failed attempt of a delivery, and schedules the retry with core.schedule_delivery_retry. A delivery that is given up appears in ops.dead_letters. A browser, app or chat that no longer exists is unregistered. p_error must not contain an address. Returns false if another worker now holds the lease.';
grant execute on function core.note_failed(uuid, text, float8, boolean, boolean) to saferoute_tasks;
