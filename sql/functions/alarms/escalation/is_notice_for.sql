create or replace function core.is_notice_for(
    p_alert core.alerts, p_contact_id uuid, p_address text, p_acknowledged_at timestamptz, p_was_alerted boolean
) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_contact_id = p_alert.ended_by and p_address is not null then
        -- The contact who closed the alert needs a message only if another one is still open.
        return (ops.other_open_alarm(p_alert.alert_id, p_contact_id, p_address)).kind is not null;
    end if;
    return p_alert.ended_by_role <> 'walker' or p_was_alerted and case p_alert.notice
        when 'acknowledged' then p_acknowledged_at is null
        when 'reminder' then p_acknowledged_at < p_alert.notice_at and p_contact_id <> all(p_alert.closed_by)
        else p_alert.notice is not null
    end;
end
$$;

comment on function core.is_notice_for(core.alerts, uuid, text, timestamptz, boolean) is
'Returns true if core.alerts.notice concerns a recipient, at this address or, if it is null, in their inbox. An end '
'that the walker did not cause is also told to those whom no message has reached.';
grant execute on function core.is_notice_for(core.alerts, uuid, text, timestamptz, boolean)
to saferoute_api, saferoute_tasks;
