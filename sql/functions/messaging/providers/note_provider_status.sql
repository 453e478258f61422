create or replace function tasks.note_provider_status(
    p_provider text, p_provider_id text, p_status text, p_delivery_id uuid default null, p_error text default null,
    p_retry_after_s float8 default null, p_is_account_problem boolean default false
) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_ranks constant text [] := '{sent,delivered,read,acknowledged}';
    v_delivery core.alert_deliveries;
    v_is_lost constant boolean := p_status in ('failed', 'blocked');
begin
    perform core.lock_walker(d.user_id, case when v_is_lost then 'exclusive' else 'shared' end)
    from core.alert_deliveries as d
    where d.provider = p_provider and d.provider_id = p_provider_id or d.delivery_id = p_delivery_id;
    if not found then
        return core.note_message_status(p_delivery_id, p_status, p_retry_after_s is null);
    elsif p_status = 'ended' then
        delete from core.send_slots as s where s.message_id = p_delivery_id;
        return true;
    end if;
    select d.* into v_delivery
    from core.alert_deliveries as d
    where d.provider = p_provider and d.provider_id = p_provider_id
    for update;
    if not found and p_status in ('delivered', 'read') then
        -- This may be a late receipt of an earlier provider, after the message has gone to the next one.
        select d.* into v_delivery
        from core.alert_deliveries as d
        inner join core.delivery_providers as p using (delivery_id)
        where d.delivery_id = p_delivery_id and p.provider = p_provider and p.outcome = 'accepted'
        for update of d;
    end if;
    if not found then
        -- No delivery has this provider message id, so match by delivery id instead. Either the callback arrived before
        -- the worker recorded the message id, or the worker was killed before it could do so.
        update core.alert_deliveries as d set
            state = 'sent', sent_at = clock_timestamp(), provider = p_provider, provider_id = p_provider_id,
            claimed_until = null, error = null
        where d.delivery_id = p_delivery_id and d.state = 'queued' and d.attempts > 0 and not v_is_lost
            -- A provider that we have moved on from must not keep the next one from sending, unless it has delivered.
            and (p_status in ('delivered', 'read') or not exists (
                select from core.delivery_providers as p
                where p.delivery_id = d.delivery_id and p.provider = p_provider and p.outcome <> 'untried'
            ))
        returning d.* into v_delivery;
        if not found then
            return false;
        end if;
        perform core.charge_delivery(v_delivery, null);
        perform core.note_provider_accepted(v_delivery, p_provider);
        perform core.append_alert_event(v_delivery.alert_id, 'sent', v_delivery.delivery_id, jsonb_build_object(
            'channel', v_delivery.channel, 'provider', p_provider, 'attempt', v_delivery.attempts
        ));
    end if;
    if p_status in ('delivered', 'read') and (
        array_position(v_ranks, p_status) > array_position(v_ranks, v_delivery.state)
        or v_delivery.state in ('queued', 'failed') and exists (
            select from core.delivery_providers as p
            where p.delivery_id = v_delivery.delivery_id and p.provider = p_provider and p.outcome = 'accepted'
        )
    ) then
        update core.alert_deliveries as d set
            state = p_status,
            is_dead = false,
            sent_at = coalesce(d.sent_at, clock_timestamp()),
            claimed_until = null,
            delivered_at = coalesce(d.delivered_at, clock_timestamp()),
            read_at = case p_status when 'read' then clock_timestamp() else d.read_at end,
            error = null
        where d.delivery_id = v_delivery.delivery_id;
        perform core.note_working_address(v_delivery.delivery_id, v_delivery.address);
    elsif p_status = 'machine' and v_delivery.state = 'sent' and v_delivery.error is null then
        update core.alert_deliveries as d set error = 'a machine has answered'
        where d.delivery_id = v_delivery.delivery_id;
    elsif v_is_lost then
        perform core.note_lost(v_delivery, p_status = 'blocked', p_error, p_retry_after_s, p_is_account_problem);
        return true;
    else
        return true;
    end if;
    perform core.append_alert_event(
        v_delivery.alert_id, p_status, v_delivery.delivery_id,
        jsonb_build_object('channel', v_delivery.channel, 'provider', p_provider)
    );
    return true;
end
$$;

comment on function tasks.note_provider_status(text, text, text, uuid, text, float8, boolean) is
'Records a provider''s status report: sent, delivered, read, machine (voicemail answered the voice call), ended (the call is over), failed, or blocked (failed, because the recipient has blocked us). The state only moves forward (sent, delivered, read, acknowledged), so late or duplicate reports change nothing, and failed is ignored once a message is delivered. p_error is the provider''s error code. If p_retry_after_s is given, a failed message is retried. It also goes to the next provider, if there is one and it was not blocked. p_is_account_problem means that our account at the provider is at fault, so no attempt is used up. p_delivery_id finds a message whose provider id is not recorded yet. Returns false if no message matches.';
alter function tasks.note_provider_status(text, text, text, uuid, text, float8, boolean) owner to saferoute_tasks;
grant execute on function tasks.note_provider_status(text, text, text, uuid, text, float8, boolean) to authenticator;
