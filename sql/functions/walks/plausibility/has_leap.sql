create or replace function core.has_leap(p_place geometry, p_at timestamptz, p_points core.journey_points[]) returns boolean
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_point core.journey_points;
begin
    foreach v_point in array p_points loop
        if core.is_leap(p_place, p_at, v_point.geom, v_point.recorded_at) then
            return true;
        end if;
        if core.position_quality(v_point.accuracy_m) in ('good', 'poor') then
            p_place := v_point.geom;
            p_at := v_point.recorded_at;
        end if;
    end loop;
    return false;
end
$$;

comment on function core.has_leap(geometry, timestamptz, core.journey_points[]) is
'Returns whether any of these positions is farther from the position before it than a walker could have moved. The positions are in time order, and p_place (null if unknown) is the position before the first. If the result is false, the caller need not read the stored positions, because core.plausible_points would then reject only invalid GPS fixes.';
grant execute on function core.has_leap(geometry, timestamptz, core.journey_points[]) to saferoute_api, saferoute_tasks;
