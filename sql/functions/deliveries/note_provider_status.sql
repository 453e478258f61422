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
    v_error text := left(concat_ws(': ', 'not delivered by the provider', p_error), 200);
    v_is_dead boolean;
    v_is_blocked constant boolean := p_status = 'blocked';
    v_is_final boolean := p_retry_after_s is null;
    v_others text [];
begin
    if v_is_blocked then
        p_status := 'failed';
    end if;
    perform core.lock_walker(d.user_id, 'shared') from core.alert_deliveries as d
    where d.provider = p_provider and d.provider_id = p_provider_id or d.delivery_id = p_delivery_id;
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
        where d.delivery_id = p_delivery_id and d.state = 'queued' and d.attempts > 0 and p_status <> 'failed'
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
            claimed_until = null,
            delivered_at = coalesce(d.delivered_at, clock_timestamp()),
            read_at = case p_status when 'read' then clock_timestamp() else d.read_at end,
            error = null
        where d.delivery_id = v_delivery.delivery_id;
    elsif p_status = 'machine' and v_delivery.state = 'sent' and v_delivery.error is null then
        update core.alert_deliveries as d set error = 'a machine has answered'
        where d.delivery_id = v_delivery.delivery_id;
    -- A contact whose message was lost has answered an earlier one, and must still get this one.
    elsif p_status = 'failed' and (v_delivery.state = 'sent' or v_delivery.state = 'acknowledged' and v_delivery.channel <> 'voice' and v_delivery.delivered_at is null) then
        update core.delivery_providers as p set outcome = case when v_is_final then 'refused' else 'deferred' end, receipt_due_at = null
        where p.delivery_id = v_delivery.delivery_id and p.provider = p_provider;
        v_others := array(
            select p.outcome from core.delivery_providers as p
            where p.delivery_id = v_delivery.delivery_id and p.provider <> p_provider and p.outcome not in ('accepted', 'refused')
        );
        -- One provider's failure is not final while another is left, unless the recipient has blocked us.
        if cardinality(v_others) > 0 and not v_is_blocked then
            v_is_final := false;
            if 'untried' = any(v_others) then
                p_retry_after_s := null;
                p_is_account_problem := false;
                v_delivery.attempts := 0;
            end if;
        end if;
        v_is_dead := core.schedule_delivery_retry(
            v_delivery, v_error, p_retry_after_s,
            -- Do not resend a call for help if the alert has ended.
            v_is_final or (v_delivery.kind in ('alert', 'duress', 'updated', 'reminder') and exists (
                select from core.alerts as a
                where a.alert_id = v_delivery.alert_id and a.ended_at is not null
            )),
            p_is_account_problem
        );
        if not v_is_dead then
            -- Clear the claim, so that the delivery is not marked as sent again if the worker repeats its call of
            -- tasks.note_sent.
            update core.alert_deliveries as d set claim_id = null, sent_at = null where d.delivery_id = v_delivery.delivery_id;
        else
            perform core.repeat_all_clear(v_delivery);
        end if;
    else
        return true;
    end if;
    perform core.append_alert_event(v_delivery.alert_id, p_status, v_delivery.delivery_id, jsonb_strip_nulls(jsonb_build_object(
        'channel', v_delivery.channel, 'provider', p_provider,
        'error', case p_status when 'failed' then v_error end, 'final', v_is_dead
    )));
    return true;
end
$$;

comment on function tasks.note_provider_status(text, text, text, uuid, text, float8, boolean) is
'Records a provider''s status report: sent, delivered, read, machine (voicemail answered the voice call), failed, or blocked (failed, because the recipient has blocked us). The state only moves forward (sent, delivered, read, acknowledged), so late or duplicate reports change nothing, and failed is ignored once a message is delivered. p_error is the provider''s error code. If p_retry_after_s is given, a failed message is retried. It also goes to the next provider, if there is one and it was not blocked. p_is_account_problem means that our account at the provider is at fault, so no attempt is used up. p_delivery_id finds a message whose provider id is not recorded yet. Returns false if no message matches.';
alter function tasks.note_provider_status(text, text, text, uuid, text, float8, boolean) owner to saferoute_tasks;
grant execute on function tasks.note_provider_status(text, text, text, uuid, text, float8, boolean) to authenticator;
