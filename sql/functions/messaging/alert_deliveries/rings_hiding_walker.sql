create or replace function core.rings_hiding_walker(p_delivery core.alert_deliveries) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_delivery.channel <> 'voice' then
        return false;
    end if;
    return exists (select from core.users as u where u.phone = p_delivery.address and core.is_hiding(u.user_id));
end
$$;

comment on function core.rings_hiding_walker(core.alert_deliveries) is
'Returns whether a delivery is a call to a contact who has a silent alert of her own. It could give her away.';
grant execute on function core.rings_hiding_walker(core.alert_deliveries) to saferoute_tasks;
