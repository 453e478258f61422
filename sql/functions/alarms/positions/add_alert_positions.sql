create or replace function core.add_alert_positions(
    p_user_id uuid, p_points json, p_raised_before timestamptz default 'infinity'
) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if not exists (
        select from core.alerts as a where a.user_id = p_user_id and core.is_unsettled(a.ended_at, a.provisional_until)
    ) then
        return;
    end if;
    insert into core.alert_positions (alert_id, recorded_at, user_id, geom, accuracy_m, battery_pct)
    select a.alert_id, least(p.recorded_at, now()), p_user_id, st_point(p.lon, p.lat, 4326), p.accuracy_m, p.battery_pct
    from core.alerts as a
    cross join core.judge_alert_points(p_points) as p
    where p.reason is null and a.user_id = p_user_id and a.raised_at < p_raised_before
        and core.is_unsettled(a.ended_at, a.provisional_until)
        and p.recorded_at > coalesce(a.position_at, a.raised_at - interval '10 minutes')
    order by a.alert_id, p.recorded_at desc
    on conflict do nothing;
end
$$;

comment on function core.add_alert_positions(uuid, json, timestamptz) is
'Adds positions, given as in core.record_points, to those of a walker''s unsettled alerts that were raised before p_raised_before. A closed alert shows them to nobody, but needs them if the close was a mistake. It keeps the newest 100 valid ones. It never fails because of a point, and returns nothing, so that its caller answers alike whether or not an alert is open.';
grant execute on function core.add_alert_positions(uuid, json, timestamptz) to saferoute_api, saferoute_ingest, saferoute_tasks;
