create or replace function core.restart_tiers(p_alert core.alerts) returns core.alerts
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_due_at timestamptz;
    v_offset smallint;
begin
    update core.alert_deliveries as d set state = 'cancelled'
    where d.alert_id = p_alert.alert_id and d.state = 'queued' and d.attempts = 0
        and (d.due_at > clock_timestamp() or d.kind = 'acknowledged');
    select
        greatest(clock_timestamp(), interval '1 minute' + max(d.due_at) filter (
            where d.state <> 'cancelled'
            and (d.kind = 'updated' or d.kind = 'alert' and p_alert.tier_offset > 0 and d.tier > p_alert.tier_offset)
        )),
        greatest(p_alert.tier, max(d.tier) filter (where d.kind = 'alert'))
    into v_due_at, v_offset
    from core.alert_deliveries as d
    where d.alert_id = p_alert.alert_id;
    update core.alerts as a set
        state = 'active', cause = 'sos', acknowledged_at = null, acknowledged_by = null, follow_up = null,
        repeats = a.repeats + 1, tier_offset = v_offset, tier = v_offset, due_at = v_due_at, next_tier_at = v_due_at
    where a.alert_id = p_alert.alert_id
    returning a.* into p_alert;
    perform core.add_deliveries(p_alert);
    return p_alert;
end
$$;
comment on function core.restart_tiers(core.alerts) is
'Restarts the escalation of an alert from its first tier. The caller must have locked the alert. The first tier is due at once, unless an earlier repeated SOS call caused a message in the last minute. In that case it is due a minute after that message. Returns the changed alert.';
revoke all on function core.restart_tiers(core.alerts) from public;
grant execute on function core.restart_tiers(core.alerts) to saferoute_api, saferoute_tasks;
