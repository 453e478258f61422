create or replace function core.tell_due_tiers(p_alert core.alerts) returns core.inbox_entries[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_entries core.inbox_entries [] := '{}';
    v_step core.escalation_steps;
    v_update_at timestamptz;
    v_now timestamptz := clock_timestamp();
begin
    -- Cancel the due deliveries to anyone who is no longer an accepted contact. The first tier of a new alert without a
    -- countdown needs no such check, because its deliveries were written in this same transaction.
    if p_alert.tier > 0 or p_alert.state = 'countdown' or p_alert.is_duress then
        update core.alert_deliveries as d set state = 'cancelled'
        where d.alert_id = p_alert.alert_id and d.state = 'queued' and d.attempts = 0 and d.due_at <= v_now
            and not core.has_consent(d.alert_id, d.contact_id, d.recipient_id, d.address);
    end if;
    for v_step in
        select s.* from core.alert_steps(p_alert) as s
        where s.tier > p_alert.tier and p_alert.due_at + s.after <= v_now
        order by s.tier
    loop
        -- Add deliveries for contacts who have accepted their invitation since the alert was raised. Skip this for the
        -- first tier, unless a further SOS call has been merged into the alert.
        if v_step.tier > p_alert.tier_offset + 1 or p_alert.last_called_at is not null then
            perform core.add_deliveries(p_alert, v_step.tier);
        end if;
        v_entries := v_entries || core.tell_tier(p_alert, v_step.tier);
        p_alert.tier := v_step.tier;
    end loop;
    if p_alert.repeats > 0 then
        select min(d.due_at) into v_update_at
        from core.alert_deliveries as d
        where d.alert_id = p_alert.alert_id and d.kind = 'updated' and d.state = 'queued' and d.due_at > v_now;
        v_entries := v_entries || core.tell_updates(p_alert, v_now);
    end if;
    update core.alerts as a set
        tier = p_alert.tier,
        state = case when a.state = 'countdown' and p_alert.tier > 0 then 'active' else a.state end,
        next_tier_at = least(v_update_at, (
            select p_alert.due_at + min(s.after) from core.alert_steps(p_alert) as s where s.tier > p_alert.tier
        ))
    where a.alert_id = p_alert.alert_id;
    return v_entries;
end
$$;

comment on function core.tell_due_tiers(core.alerts) is
'Sends the notifications of every tier of an alert that is due. The caller must have locked the alert. Returns the entries to pass to core.add_inbox_entries.';
revoke all on function core.tell_due_tiers(core.alerts) from public;
grant execute on function core.tell_due_tiers(core.alerts) to saferoute_api, saferoute_tasks;
