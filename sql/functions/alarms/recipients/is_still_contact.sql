create or replace function core.is_still_contact(p_alert core.alerts, p_contact_id uuid) returns boolean
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_is_listed boolean;
begin
    if not p_alert.holds_contacts then
        return true;
    end if;
    perform set_config('request.reads_contacts', 'on', true);
    v_is_listed := exists (
        select from core.alert_recipients as h
        inner join core.contacts as c on h.user_id = c.user_id and h.address = c.address
        where h.alert_id = p_alert.alert_id and h.contact_id = p_contact_id
    );
    perform set_config('request.reads_contacts', '', true);
    return v_is_listed;
end
$$;

comment on function core.is_still_contact(core.alerts, uuid) is
'Returns whether one of an alert''s contacts is still in the walker''s own list, and not only in the alert''s snapshot.';
grant execute on function core.is_still_contact(core.alerts, uuid) to saferoute_api, saferoute_tasks;
