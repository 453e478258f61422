create or replace function ops.may_reopen(p_alert core.alerts, p_contact_id uuid) returns boolean
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    if not core.is_closure_provisional(p_alert) then
        return false;
    end if;
    return not p_alert.is_drill and (p_contact_id is null or core.is_still_contact(p_alert, p_contact_id))
    and not exists (
        -- A person has one emergency, so a later alert has taken this one's place.
        select from core.alerts as a
        where a.user_id = p_alert.user_id and not a.is_drill and a.raised_at > p_alert.ended_at
    );
end
$$;

comment on function ops.may_reopen(core.alerts, uuid) is
'Returns whether a contact, or anybody if p_contact_id is null, may reopen an alert. That is so for an hour after a '
'contact has closed it. It is SECURITY DEFINER because a contact''s link opens only one alert.';
grant execute on function ops.may_reopen(core.alerts, uuid) to saferoute_api, saferoute_tasks;
