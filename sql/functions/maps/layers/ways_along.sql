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
    v_piece_segments constant integer := 16;
begin
    return query
    -- Without the pieces, each edge would be compared with every point of the line.
    with pieces as materialized (
        select l.line, st_buffer(l.line, v_reach_m, 'endcap=flat quad_segs=2') as strip
        from (
            select st_removerepeatedpoints(st_makeline(s.geom order by s.path))
            from st_dumpsegments(st_simplify(p_line, 0.5, true)) as s
            group by s.path[cardinality(s.path)] / v_piece_segments
        ) as l (line)
    )

    select e.edge_id
    from pieces as p
    cross join lateral (
        select r.edge_id, r.geom, r.length_m from core.road_edges as r
        where st_intersects(r.geom, st_scale(p.strip, 1 / v_scale[0], 1 / v_scale[1])) and r.city_id + 0 = p_city_id
            and r.level = coalesce(p_level, r.level)
        offset 0 -- noqa: AM09
    ) as e
    cross join lateral st_dumpsegments(st_intersection(st_scale(e.geom, v_scale[0], v_scale[1]), p.strip)) as s
    -- Projected onto the line, a segment that crosses it becomes much shorter.
    where v_least_cosine * st_length(s.geom) <= st_distance(
        st_closestpoint(p.line, st_startpoint(s.geom)), st_closestpoint(p.line, st_endpoint(s.geom)))
    group by e.edge_id, e.length_m
    having least(v_least_m, e.length_m / 2) <= sum(st_length(s.geom));
end
$$;

comment on function core.ways_along(integer, geometry, smallint) is
'Returns the edges that run along a line, within 10 m of it, and not those that cross it. The line is scaled by '
'core.metres_per_degree. A null p_level means every level.';
