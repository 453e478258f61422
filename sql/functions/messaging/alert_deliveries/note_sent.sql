create or replace function tasks.note_sent(
    p_claim_id uuid, p_provider text, p_provider_id text, p_parts integer default null
) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
    v_is_new boolean;
begin
    perform core.lock_walker(d.user_id, 'shared') from core.alert_deliveries as d where d.claim_id = p_claim_id;
    update core.alert_deliveries as d set
        state = 'sent', sent_at = clock_timestamp(), provider = p_provider, provider_id = p_provider_id,
        claimed_until = null, error = null
    where d.claim_id = p_claim_id and d.state = 'queued'
    returning d.* into v_delivery;
    v_is_new := found;
    if not v_is_new then
        select d.* into v_delivery from core.alert_deliveries as d where d.claim_id = p_claim_id for no key update;
        -- A late callback may have named an earlier provider, but this one has sent the message too.
        v_delivery.provider := p_provider;
    end if;
    perform core.charge_delivery(v_delivery, p_parts);
    if v_delivery.channel = 'email' then
        perform core.note_working_address(v_delivery.delivery_id, v_delivery.address);
    end if;
    perform core.settle_slot(
        v_delivery.delivery_id, v_delivery.channel, p_provider,
        case v_delivery.channel when 'sms' then coalesce(p_parts, 2) else 1 end
    );
    v_is_new := core.note_provider_accepted(v_delivery, p_provider) or v_is_new;
    if not v_is_new then
        return v_delivery.delivery_id is not null;
    end if;
    perform core.append_alert_event(v_delivery.alert_id, 'sent', v_delivery.delivery_id, jsonb_build_object(
        'channel', v_delivery.channel, 'provider', p_provider, 'attempt', v_delivery.attempts
    ));
    if v_delivery.endpoint_id is not null then
        perform core.note_access_used('endpoint', v_delivery.endpoint_id);
    end if;
    return true;
end
$$;

comment on function tasks.note_sent(uuid, text, text, integer) is
'Records that the provider has accepted the message of a claimed delivery, with the provider''s message id and the number of SMS parts. Returns false if the lease expired and another worker has claimed the delivery. Idempotent.';
alter function tasks.note_sent(uuid, text, text, integer) owner to saferoute_tasks;
grant execute on function tasks.note_sent(uuid, text, text, integer) to worker;
