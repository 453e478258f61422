create or replace function ops.alarm_beside_drill(
    p_alert core.alerts, p_contact_id uuid, out kind text, out advice text
)
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    if not p_alert.is_drill then
        return;
    end if;
    select
        core.alarm_kind(a.is_duress, a.cause),
        ops.contact_advice(a, p_contact_id)
    into kind, advice
    from core.alerts as a
    where
        a.user_id = p_alert.user_id and a.ended_at is null and not a.is_drill
        and core.is_same_recipient(p_alert.alert_id, a.alert_id, p_contact_id)
        and exists (
            select from core.alert_deliveries as d
            where d.alert_id = a.alert_id and d.contact_id = p_contact_id
        )
    order by a.is_duress desc, a.cause = 'sos' desc
    limit 1;
end
$$;

comment on function ops.alarm_beside_drill(core.alerts, uuid) is
'Returns the kind of the gravest real alert that is open and that a contact of this drill is told of, with '
'ops.contact_advice for it. Both are null if there is none, or if p_alert is no drill. It is SECURITY DEFINER because '
'a contact''s link opens only one alert.';
grant execute on function ops.alarm_beside_drill(core.alerts, uuid) to saferoute_api;
