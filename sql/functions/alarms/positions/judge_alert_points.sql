create or replace function core.judge_alert_points(
    p_points json
) returns table (
    nth bigint, recorded_at timestamptz, lon float8, lat float8, accuracy_m real, battery_pct real, reason text
)
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_unreadable bigint[];
begin
    begin
        perform from core.read_points(p_points) as p where p.recorded_at is null;
    exception when data_exception then
        select r.readable, r.unreadable into p_points, v_unreadable from core.readable_points(p_points) as r;
    end;
    return query
    select p.nth, p.recorded_at, p.lon, p.lat, p.accuracy_m, p.battery_pct, coalesce(f.fault, case
        when row_number() over (partition by f.fault order by p.recorded_at desc, p.nth asc) > 100 then 'surplus'
    end)
    from core.read_points(p_points) as p
    cross join lateral (
        select case
            when p.nth = any(v_unreadable) then 'unreadable'
            when p.recorded_at is null or p.recorded_at < lower(core.accepted_times(now())) then 'time'
            when not core.is_place(p.lon, p.lat) then 'position'
            when core.position_quality(p.accuracy_m) = 'invalid' then 'accuracy'
        end as fault
    ) as f;
end
$$;

comment on function core.judge_alert_points(json) is
'Parses points for an alert, and gives each the reason why it is discarded, or null. The newest 100 valid ones are '
'usable.';
grant execute on function core.judge_alert_points(json) to saferoute_api, saferoute_ingest, saferoute_tasks;
