create or replace function ops.call_held_alerts(
    p_joined core.alerts, p_call core.alerts, p_position_from text, p_left_out text[], out joined core.alerts, out entries core.inbox_entries[]
) returns record
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_held core.alerts;
    v_new_contacts uuid [];
begin
    joined := p_joined;
    entries := '{}';
    -- Without a code, whoever holds the phone could end the alert anyway, so it takes the contacts that she sees now.
    if exists (select from core.alert_contacts(p_call.user_id)) then
        perform core.release_contact(p_call.user_id, null, null);
    end if;
    select array_agg(c.contact_id) into v_new_contacts
    from core.alert_contacts(p_call.user_id) as c
    where not exists (
        select from core.shown_open_alerts as o inner join core.alert_recipients as h on o.alert_id = h.alert_id
        inner join core.alerts as a on o.alert_id = a.alert_id
        where o.user_id = p_call.user_id and a.holds_contacts and h.address = c.address
    );
    if v_new_contacts is not null then
        -- These contacts get an alert of their own. An intruder may be on either side, and can then end only his own.
        joined := core.open_alert(p_call, case p_call.cause when 'sos' then 'called' else 'alarm' end, p_position_from, p_left_out);
        update core.alerts as a set holds_contacts = true, shown_holds_contacts = true where a.alert_id = joined.alert_id
        returning a.* into joined;
        perform core.copy_contacts(array[joined.alert_id], p_call.user_id, null);
        delete from core.alert_recipients as r where r.alert_id = joined.alert_id and r.contact_id <> all(v_new_contacts);
    end if;
    for v_held in
        select a.* from core.shown_open_alerts as o inner join core.alerts as a on o.alert_id = a.alert_id
        where o.user_id = p_call.user_id and a.holds_contacts and a.alert_id <> joined.alert_id
        order by a.raised_at
    loop
        entries := entries || core.send_owed(core.join_alert(v_held, p_call, p_position_from, p_left_out));
    end loop;
end
$$;

comment on function ops.call_held_alerts(core.alerts, core.alerts, text, text[]) is
'Makes a further SOS reach everybody if the open alert p_joined keeps earlier contacts (core.hold_contacts). Contacts who were added since get a new alert, and the call joins all other visible alerts that keep contacts. Returns the new alert or else p_joined, which the caller must still join, and the inbox entries to add. It is SECURITY DEFINER because a tracker''s SOS runs as a role that may not read codes.';
grant execute on function ops.call_held_alerts(core.alerts, core.alerts, text, text[]) to saferoute_api, saferoute_tasks;
