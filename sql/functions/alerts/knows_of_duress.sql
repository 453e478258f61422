create or replace function core.knows_of_duress(p_alert core.alerts, p_contact_id uuid) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select not p_alert.is_duress or exists (
            select from core.alert_deliveries as d
            where d.alert_id = p_alert.alert_id and d.contact_id = p_contact_id and d.kind = 'duress' and (d.attempts > 0 or d.error is not null)
        )
    );
end
$$;

comment on function core.knows_of_duress(core.alerts, uuid) is
'Returns false if the alert was cancelled under duress and this contact has not been sent the warning yet. What such a contact says is an answer to an earlier message, and must not pause or end the alert.';
grant execute on function core.knows_of_duress(core.alerts, uuid) to saferoute_api, saferoute_tasks;
