create or replace function core.who_ended(p_alert core.alerts, p_reader_id uuid) returns jsonb
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_alert.ended_at is null then
        return '{}';
    end if;
    return jsonb_build_object(
        'ended_by', nullif(p_alert.ended_by_role, 'time'),
        'ended_by_name', case p_alert.ended_by_role
            when 'contact' then core.contact_name(p_alert, p_alert.ended_by, p_reader_id)
        end
    );
end
$$;
comment on function core.who_ended(core.alerts, uuid) is
'Describes who ended an alert, for display to the contact p_reader_id. ended_by is walker, contact or operator, or null if the alert has lapsed. If a contact ended it, ended_by_name is the result of core.contact_name. Returns an empty object while the alert is open.';
grant execute on function core.who_ended(core.alerts, uuid) to saferoute_api, saferoute_tasks;
