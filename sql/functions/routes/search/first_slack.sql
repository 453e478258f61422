create or replace function core.first_slack(p_hop core.hop, p_aversion float8, p_circles circle[], p_known_m float8)
returns float8
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_distance_m constant float8 := p_hop.from_at <-> p_hop.to_at;
    v_depth_m float8 := 0;
    v_circle circle;
begin
    foreach v_circle in array p_circles loop
        v_depth_m := greatest(
            v_depth_m, radius(v_circle) - least(p_hop.from_at <-> center(v_circle), p_hop.to_at <-> center(v_circle)));
    end loop;
    -- Without circles, this formula was the fastest of six that were tried on 80 walks of 2 km in Porto, although they
    -- differed little. A walk may leave a circle on its far side and come back, unless the trip is very short.
    return greatest(
        200 + (0.4 + 0.1 * least(p_aversion, 5)) * v_distance_m + 2 * least(v_depth_m, 2 * v_distance_m),
        -- On 30 trips in Washington, a long way round a circle needed about its own length.
        case when v_depth_m > 0 then least(p_known_m, 2 * (p_known_m - v_distance_m)) end);
end
$$;

comment on function core.first_slack(core.hop, float8, circle[], float8) is
'Returns the detour in metres that the first ellipse of core.least_cost_walk allows, for a hop that may end in '
'circles to keep away from (metres of the UTM zone). p_known_m is the length of the walk for another aversion, or 0. '
'The result affects only the speed of the search.';
grant execute on function core.first_slack(core.hop, float8, circle[], float8) to saferoute_api;
