create or replace function core.contact_name(p_alert core.alerts, p_contact_id uuid, p_reader_id uuid) returns text
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_name text;
begin
    if p_contact_id <> p_reader_id then
        perform set_config('request.reads_contacts', 'on', true);
        -- The page outlives the rows of the recipients.
        v_name := ops.name_for_messages(core.plain_name(coalesce(
            (
                select r.name from core.alert_recipients as r
                where r.alert_id = p_alert.alert_id and r.contact_id = p_contact_id and r.state = 'accepted'
            ),
            (select c.name from core.alert_contacts(p_alert.user_id) as c where c.contact_id = p_contact_id)
        )));
        perform set_config('request.reads_contacts', '', true);
    end if;
    return v_name;
end
$$;

comment on function core.contact_name(core.alerts, uuid, uuid) is
'Returns the name under which an alert''s walker has saved a contact. It is null if the reader is that contact, '
'because contacts must never see what the walker calls them.';
grant execute on function core.contact_name(core.alerts, uuid, uuid) to saferoute_api, saferoute_tasks;
