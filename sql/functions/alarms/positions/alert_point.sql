create or replace function core.alert_point(
    p_alert core.alerts, p_reads_walk boolean default true
) returns core.journey_points
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_points core.journey_points [];
    v_point core.journey_points;
    v_battery_pct real;
begin
    if p_alert.ended_at is null then
        -- Do not filter out deleted walks, because contacts still need the position while the alert is open.
        v_points := array(
            select distinct on (p.recorded_at) p
            from unnest(
                (select core.recent_points(j, clock_timestamp() + core.clock_tolerance(), true) from core.journeys as j
                where p_reads_walk and j.journey_id = p_alert.journey_id)
                -- Read the usable positions separately, because a run of useless ones must not displace them.
                || array(
                    select core.journey_point(null, f.recorded_at, null, null, f.geom, null, f.accuracy_m, f.battery_pct)
                    from (values (true), (false)) as q (is_usable), lateral (
                        select l.* from core.alert_positions as l
                        where l.alert_id = p_alert.alert_id and (core.position_quality(l.accuracy_m) <> 'useless') = q.is_usable
                        order by l.recorded_at desc
                        limit 10
                    ) as f
                )
            ) as p
            order by p.recorded_at
        );
        foreach v_point in array v_points loop
            v_battery_pct := core.battery_charge(v_point.battery_pct, v_battery_pct);
        end loop;
        v_point := core.last_shown_point(v_points);
    end if;
    if v_point.geom is null or v_point.recorded_at <= p_alert.position_at - (case
        when core.position_quality(p_alert.accuracy_m) = 'useless'
            and core.position_quality(v_point.accuracy_m) = 'good' then interval '1 minute'
        else '0'
    end) then
        v_point.geom := p_alert.geom;
        v_point.recorded_at := p_alert.position_at;
        v_point.accuracy_m := p_alert.accuracy_m;
    elsif v_point.recorded_at > clock_timestamp() then
        v_point.recorded_at := clock_timestamp();
    end if;
    v_point.battery_pct := v_battery_pct;
    return v_point;
end
$$;

comment on function core.alert_point(core.alerts, boolean) is
'Returns where the walker of an alert is now, and their battery level. It is the newest plausible position of the alert''s walk and of core.alert_positions, or else the position of the call. A useless one of the call yields to a good one of the minute before. An alert that has ended has only the latter. Reading the walk takes milliseconds, and p_reads_walk can turn that off.';
grant execute on function core.alert_point(core.alerts, boolean) to saferoute_api, saferoute_tasks;
