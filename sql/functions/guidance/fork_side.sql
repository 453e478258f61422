create or replace function core.fork_side(
    p_before core.walk_segment, p_after core.walk_segment, p_bearing_before float8, p_bearing_after float8
) returns text
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_own constant float8 := core.turn_angle(p_bearing_before, p_bearing_after);
    v_bearing float8;
    v_other float8;
begin
    -- Report no fork if the route turns, or if a segment next to this corner points away from the route's overall
    -- direction. The corner is then part of a short sidestep, not a real fork.
    if abs(v_own) > 45 or abs(core.turn_angle(core.bearing(p_before.from_at, p_before.to_at), p_bearing_before)) > 20
        or abs(core.turn_angle(core.bearing(p_after.from_at, p_after.to_at), p_bearing_after)) > 20 then
        return null;
    end if;
    foreach v_bearing in array coalesce(p_after.fork_bearings, '{}') loop
        v_other := core.turn_angle(p_bearing_before, v_bearing);
        -- Ignore a side path that diverges from the route by less than 15 degrees, because it runs alongside the route,
        -- as a cycle path does beside a footpath.
        if abs(v_other) < least(35, abs(v_own) + 10) and abs(v_own - v_other) >= 15 then
            return case when v_own < v_other then 'left' else 'right' end;
        end if;
    end loop;
    return null;
end
$$;

comment on function core.fork_side(core.walk_segment, core.walk_segment, float8, float8) is
'Returns left or right if the junction between two segments is a fork at which the walker must keep to that side, and otherwise null. It is a fork if another street or path continues about as straight as the route does, or straighter. The bearings are those of the route before and after the junction.';
revoke all on function core.fork_side(core.walk_segment, core.walk_segment, float8, float8) from public;
grant execute on function core.fork_side(core.walk_segment, core.walk_segment, float8, float8) to saferoute_api;
