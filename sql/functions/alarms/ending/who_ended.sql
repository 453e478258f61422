create or replace function core.who_ended(p_alert core.alerts, p_reader_id uuid) returns jsonb
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_name text;
begin
    if p_alert.ended_at is null then
        return '{}';
    end if;
    if p_alert.ended_by <> p_reader_id then
        perform set_config('request.reads_contacts', 'on', true);
        -- The page outlives the rows of the recipients.
        v_name := ops.name_for_messages(core.plain_name(coalesce(
            (select r.name from core.alert_recipients as r
            where r.alert_id = p_alert.alert_id and r.contact_id = p_alert.ended_by and r.state = 'accepted'),
            (select c.name from core.alert_contacts(p_alert.user_id) as c where c.contact_id = p_alert.ended_by)
        )));
        perform set_config('request.reads_contacts', '', true);
    end if;
    return jsonb_build_object(
        'ended_by', nullif(p_alert.ended_by_role, 'time'), 'ended_by_name', v_name
    );
end
$$;
comment on function core.who_ended(core.alerts, uuid) is
'Describes who ended an alert, for display to the contact p_reader_id. ended_by is walker, contact or operator, or null if the alert has lapsed. If a contact ended it, ended_by_name is the name under which the walker saved that contact. The name is null if the reader is that same contact, because contacts must never see what the walker calls them. Returns an empty object while the alert is open.';
grant execute on function core.who_ended(core.alerts, uuid) to saferoute_api, saferoute_tasks;
