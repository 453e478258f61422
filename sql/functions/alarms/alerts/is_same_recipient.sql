create or replace function core.is_same_recipient(p_alert_id uuid, p_open_id uuid, p_contact_id uuid) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select exists(
    select
    from core.alert_recipients as o
    where o.alert_id = p_open_id and o.contact_id = p_contact_id and o.address in (
        select r.address from core.alert_recipients as r
        where r.alert_id = p_alert_id and r.contact_id = p_contact_id
        union all
        -- An alert's recipients are deleted an hour after its end, but its links work for longer.
        select d.address from core.alert_deliveries as d
        where d.alert_id = p_alert_id and d.contact_id = p_contact_id
    )
)
$$;

comment on function core.is_same_recipient(uuid, uuid, uuid) is
'Returns whether a contact of one alert is, at the same address, a recipient of the open alert p_open_id. Whoever '
'holds the walker''s phone can give a contact his own address, and must not learn of a hidden alert in that way.';
