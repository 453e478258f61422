create or replace function core.has_acknowledged(p_alert core.alerts, p_contact_id uuid) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return exists (
        select from core.alert_recipients as r
        where r.alert_id = p_alert.alert_id and r.contact_id = p_contact_id
            and r.acknowledged_at >= case p_alert.notice when 'reminder' then p_alert.notice_at else '-infinity' end
    );
end
$$;

comment on function core.has_acknowledged(core.alerts, uuid) is
'Returns whether a contact has acknowledged the alert since its escalation last began, and has no reminder to answer.';
grant execute on function core.has_acknowledged(core.alerts, uuid) to saferoute_api, saferoute_tasks;
