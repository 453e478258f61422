create or replace function core.add_updates(p_alert core.alerts) returns core.alerts
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_first_at timestamptz;
begin
    with added as (
        insert into core.alert_deliveries (
            delivery_id, alert_id, user_id, contact_id, recipient_id, kind, channel, address, address_digest, language,
            tier, due_at, next_attempt_at, endpoint_id, from_name
        )
        select
            core.uuid_v7(), p_alert.alert_id, p_alert.user_id, w.contact_id, w.contact_user_id, 'updated', w.channel,
            w.address, sha256(uuid_send(p_alert.alert_id) || convert_to(concat_ws(' ', w.channel, w.address), 'UTF8')),
            w.language, p_alert.repeats + 1, n.due_at, n.due_at, w.endpoint_id, w.from_name
        from core.ways_to_tell(p_alert.user_id, case when p_alert.holds_contacts then p_alert.alert_id end) as w
        cross join lateral (
            select
                greatest(
                    clock_timestamp(), interval '1 minute' + max(d.due_at) filter (where d.due_at <= clock_timestamp())
                ) as due_at,
                -- Add no second update while one is still queued. Texts are rendered at send time, so the queued
                -- message will include the new information.
                bool_or(d.kind = 'updated' and d.state = 'queued' and d.attempts = 0) as is_waiting
            from core.alert_deliveries as d
            where d.alert_id = p_alert.alert_id and d.contact_id = w.contact_id and d.channel <> 'voice'
                and d.state <> 'cancelled'
        ) as n
        where w.channel <> 'voice' and n.is_waiting is not true and exists (
            select from core.alert_steps(p_alert) as s
            where s.tier <= p_alert.tier and core.step_channel(w.channel) = any(s.channels)
                and (s.who = 'everyone' or w.is_first = (s.who = 'first'))
        )
        order by w.priority
        on conflict do nothing
        returning due_at
    )
    select min(d.due_at) into v_first_at from added as d;
    if v_first_at is not null then
        update core.alerts as a set repeats = a.repeats + 1, next_tier_at = least(a.next_tier_at, v_first_at)
        where a.alert_id = p_alert.alert_id
        returning a.* into p_alert;
    end if;
    return p_alert;
end
$$;
comment on function core.add_updates(core.alerts) is
'Adds an update message, after the walker has called for help again, for each contact whom the escalation has already reached. The update is due a minute after the previous message to that contact. A contact who already has an update queued gets no second one. The caller must have locked the alert. Returns the changed alert.';
revoke all on function core.add_updates(core.alerts) from public;
grant execute on function core.add_updates(core.alerts) to saferoute_api, saferoute_tasks;
