create or replace function core.ends_at_closure(p_route_end geometry, p_destination geometry) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    -- This allows for the rounding of a polyline.
    c_at_junction_m constant float8 := 1.5;
    -- A watch cannot tell a deviation within this distance of the destination, so it must not be too large.
    c_farthest_m constant float8 := 1000;
begin
    if core.metres_apart(p_route_end, p_destination) > c_farthest_m then
        return false;
    end if;
    -- The hours do not matter, because the way may have opened since she got her route.
    return exists (
        select from core.road_edges as e
        where e.geom && core.expand_metres(p_route_end, c_at_junction_m)
            and c_at_junction_m >= least(
                core.metres_apart(p_route_end, st_startpoint(e.geom)),
                core.metres_apart(p_route_end, st_endpoint(e.geom)))
            and exists (
                select from core.road_closures as c
                where c.edge_id = e.edge_id and c.feature_id is not null
                offset 0 -- noqa: AM09
            ));
end
$$;

comment on function core.ends_at_closure(geometry, geometry) is
'Returns whether a route ends within 1 km of its destination, at a way that a layer closes at some time. The walker '
'then has to find the rest of her way herself. Both points are in EPSG:4326.';
grant execute on function core.ends_at_closure(geometry, geometry) to saferoute_api, saferoute_tasks;
