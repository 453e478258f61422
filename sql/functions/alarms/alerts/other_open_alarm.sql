create or replace function ops.other_open_alarm(p_alert_id uuid, p_contact_id uuid, p_address text, out delivery_id uuid, out kind text)
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    select d.delivery_id, core.alarm_kind(a.is_duress, a.cause) into delivery_id, kind
    from core.alerts as e
    inner join core.alerts as a using (user_id)
    inner join core.alert_deliveries as d on d.alert_id = a.alert_id
    where e.alert_id = p_alert_id and a.alert_id <> p_alert_id and not e.is_drill and a.ended_at is null and not a.is_drill
        and d.contact_id = p_contact_id and (p_address is null or d.address = p_address)
        and (p_address is not null or not a.is_duress or core.is_same_recipient(p_alert_id, a.alert_id, p_contact_id))
    order by a.is_duress desc, a.cause = 'sos' desc
    limit 1;
end
$$;

comment on function ops.other_open_alarm(uuid, uuid, text) is
'Finds the gravest other open alert of the same walker that this contact is told of, at p_address if given. Returns one of its deliveries and its kind: duress, sos or watch. Both are null if there is none, and only then may the contact be given an all-clear. It is a security definer because a contact''s link opens only one alert.';
grant execute on function ops.other_open_alarm(uuid, uuid, text) to saferoute_api, saferoute_tasks;
