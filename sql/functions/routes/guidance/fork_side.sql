create or replace function core.fork_side(
    p_before core.walk_segment, p_after core.walk_segment, p_bearing_before float8, p_bearing_after float8, p_walk_line geometry
) returns text
language plpgsql stable parallel safe security invoker
as $$
declare
    -- A side branch counts as a fork only if it is at least this long. Shorter branches are kerbs, crossings or
    -- doorsteps, on which nobody gets lost.
    v_least_fork_m constant float8 := 25;
    -- A branch with the walk's own street name counts only if it leads this far away. Otherwise it is the other
    -- carriageway.
    v_apart_m constant float8 := 40;
    v_own constant float8 := core.turn_angle(p_bearing_before, p_bearing_after);
    v_other float8;
begin
    -- Report no fork if the route turns, or if a segment next to this corner points away from the route's overall
    -- direction. The corner is then part of a short sidestep, not a real fork.
    if abs(v_own) > 45 or abs(core.turn_angle(p_before.bearing, p_bearing_before)) > 20
        or abs(core.turn_angle(p_after.bearing, p_bearing_after)) > 20 then
        return null;
    end if;
    for v_n in 1..cardinality(p_after.fork_bearings) loop
        v_other := core.turn_angle(p_bearing_before, p_after.fork_bearings[v_n]);
        -- Ignore a side path that diverges from the route by less than 15 degrees, because it runs alongside the route,
        -- as a cycle path does beside a footpath.
        continue when abs(v_other) >= least(35, abs(v_own) + 10) or abs(v_own - v_other) < 15;
        if exists (
            select from core.road_edges as e
            where e.edge_id = p_after.fork_edge_ids[v_n] and e.length_m >= v_least_fork_m and case
                when p_after.name is null or coalesce(e.name, e.sidewalk_of) is distinct from p_after.name then true
                when e.is_sidewalk or p_after.kind = 'sidewalk' then false
                else not st_dwithin(
                    st_pointn(e.geom, case when st_startpoint(e.geom)::point ~= p_after.from_at then -1 else 1 end)::geography,
                    p_walk_line::geography, v_apart_m, false)
            end
        ) then
            return case when v_own < v_other then 'left' else 'right' end;
        end if;
    end loop;
    return null;
end
$$;

comment on function core.fork_side(core.walk_segment, core.walk_segment, float8, float8, geometry) is
'Returns left or right if the junction between two segments is a fork at which the walker must keep to that side, and otherwise null. It is a fork if another street or path continues about as straight as the route does, or straighter. The bearings are those of the route before and after the junction, and p_walk_line is the whole route. p_after must have fork_bearings.';
grant execute on function core.fork_side(core.walk_segment, core.walk_segment, float8, float8, geometry) to saferoute_api;
