create or replace function core.share_newest_position(p_user_id uuid) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if (select count(*) from core.alerts as a where a.user_id = p_user_id and a.ended_at is null) < 2 then
        return;
    end if;
    insert into core.alert_positions (alert_id, recorded_at, user_id, geom, accuracy_m, battery_pct, received_at)
    select a.alert_id, n.recorded_at, p_user_id, n.geom, n.accuracy_m, n.battery_pct, '-infinity'
    from core.alerts as a, (
        select p.* from core.alerts as o, core.alert_point(o, false) as p
        where o.user_id = p_user_id and o.ended_at is null and not o.is_drill and p.geom is not null and not core.is_only_start(o, p)
        order by p.recorded_at desc
        limit 1
    ) as n
    where a.user_id = p_user_id and a.ended_at is null and not a.is_drill
        and n.recorded_at > coalesce(a.position_at, a.raised_at - interval '10 minutes')
    on conflict do nothing;
end
$$;

comment on function core.share_newest_position(uuid) is
'Gives each open alert of a walker the newest position that any of them has. The copy has no received_at, and core.shown_alert_positions leaves it out, because it may come from a hidden alert.';
revoke all on function core.share_newest_position(uuid) from public;
grant execute on function core.share_newest_position(uuid) to saferoute_api, saferoute_tasks;
