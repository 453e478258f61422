create or replace function core.ways_closed_by(p_city_id integer, p_shape geometry, p_level smallint)
returns setof bigint
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
    v_scale constant point := core.metres_per_degree(p_city_id);
    v_drawn constant geometry := st_scale(p_shape, v_scale[0], v_scale[1]);
    -- A point closes a way at most this far from it.
    v_point_reach_m constant float8 := 20;
    -- Where two levels cross, a point cannot tell them apart if their distances differ by less than this.
    v_tie_m constant float8 := 2;
    -- A way that only touches the outline of an area stays open.
    v_least_inside_m constant float8 := 2;
    v_nearest record;
begin
    if st_dimension(p_shape) = 1 then
        return query select core.ways_along(p_city_id, v_drawn, p_level);
    elsif st_dimension(p_shape) = 2 then
        return query
        select e.edge_id
        -- Without the pieces, each edge would be compared with every point of the outline.
        from st_subdivide(p_shape, 64) as piece
        cross join lateral (
            select r.edge_id, r.geom, r.length_m from core.road_edges as r
            where st_intersects(r.geom, piece) and r.city_id + 0 = p_city_id and r.level = coalesce(p_level, r.level)
            offset 0 -- noqa: AM09
        ) as e
        group by e.edge_id, e.length_m
        having least(v_least_inside_m, e.length_m / 2) <= sum(case
            when st_covers(piece, e.geom) then e.length_m
            else st_length(st_scale(st_intersection(e.geom, piece), v_scale[0], v_scale[1]))
        end);
    else
        for v_nearest in
            select distinct on (e.level)
                e.edge_id, e.level, m.line, d.metres, min(d.metres) over () as least_metres,
                st_linelocatepoint(m.line, v_drawn) as fraction, v_point_reach_m / 2 / e.length_m as margin
            from core.road_edges as e
            cross join lateral st_scale(e.geom, v_scale[0], v_scale[1]) as m (line)
            cross join lateral st_distance(m.line, v_drawn) as d (metres)
            where e.geom && core.expand_metres(p_shape, v_point_reach_m) and e.city_id + 0 = p_city_id
                and e.level = coalesce(p_level, e.level) and d.metres <= v_point_reach_m
            order by e.level, d.metres, e.edge_id
        loop
            continue when v_nearest.metres > v_nearest.least_metres + v_tie_m;
            return next v_nearest.edge_id;
            -- Close the street's sidewalks too, or walks would pass the closure on them.
            return query select core.ways_along(
                p_city_id,
                st_linesubstring(
                    v_nearest.line, greatest(0, v_nearest.fraction - v_nearest.margin),
                    least(1, v_nearest.fraction + v_nearest.margin)),
                v_nearest.level);
        end loop;
    end if;
end
$$;

comment on function core.ways_closed_by(integer, geometry, smallint) is
'Returns the edges that one point, line or area (EPSG:4326) closes, some of them twice. A point closes the nearest '
'way and those beside it, a line the ways along it, and an area those in it. A null p_level means every level.';
