create or replace function core.has_acknowledged(p_alert core.alerts, p_contact_id uuid) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select
            coalesce(bool_or(d.state = 'acknowledged' and d.kind = core.alert_kind(p_alert) and d.tier > p_alert.tier_offset)
                or p_alert.acknowledged_by = p_contact_id, false)
            and bool_or(d.kind = 'reminder' and d.attempts > 0 and d.state in ('queued', 'sent', 'delivered', 'read')) is not true
        from core.alert_deliveries as d
        where d.alert_id = p_alert.alert_id and d.contact_id = p_contact_id
    );
end
$$;

comment on function core.has_acknowledged(core.alerts, uuid) is
'Returns whether a contact has acknowledged the alert since its escalation last began, and has no reminder to answer.';
grant execute on function core.has_acknowledged(core.alerts, uuid) to saferoute_api, saferoute_tasks;
