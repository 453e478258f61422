create or replace function core.ways_along(p_city_id integer, p_line geometry, p_level smallint) returns setof bigint
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
    v_scale constant point := core.metres_per_degree(p_city_id);
    -- This reaches from a street's centre line to its sidewalks.
    v_reach_m constant float8 := 10;
    -- A line that is drawn a little beyond a junction must not close the next block.
    v_least_m constant float8 := least(15, st_length(p_line) / 2);
    v_least_cosine constant float8 := cosd(35);
    v_strip constant geometry := st_buffer(p_line, v_reach_m, 'endcap=flat quad_segs=2');
    v_strip_in_degrees constant geometry := st_scale(v_strip, 1 / v_scale[0], 1 / v_scale[1]);
begin
    return query
    select e.edge_id
    from core.road_edges as e
    where st_intersects(e.geom, v_strip_in_degrees) and e.city_id + 0 = p_city_id
        and e.level = coalesce(p_level, e.level)
        and least(v_least_m, e.length_m / 2) <= (
            select sum(st_length(s.geom))
            from st_dumpsegments(st_intersection(st_scale(e.geom, v_scale[0], v_scale[1]), v_strip)) as s
            -- Projected onto the line, a segment that crosses it becomes much shorter.
            where v_least_cosine * st_length(s.geom) <= st_distance(
                st_closestpoint(p_line, st_startpoint(s.geom)), st_closestpoint(p_line, st_endpoint(s.geom)))
        );
end
$$;

comment on function core.ways_along(integer, geometry, smallint) is
'Returns the edges that run along a line, within 10 m of it, and not those that cross it. The line is scaled by '
'core.metres_per_degree. A null p_level means every level.';
