create or replace function core.centre_junctions(p_city_id integer) returns geometry
language plpgsql stable strict parallel restricted security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_square_m constant float8 := 200;
    -- A city centre must have at least this many junctions within 3 x 3 grid squares. A road through a park has one or
    -- two in such an area, and a real centre has ten or more.
    v_fewest constant integer := 6;
    v_scale constant point := core.metres_per_degree(p_city_id);
begin
    perform 'PRAGMA:TABLE: new_edges (like core.road_edges)';
    return (
        with junctions as (
            select min(e.name) as one, max(e.name) as other, (array_agg(v.geom))[1] as geom
            from new_edges as e
            cross join lateral (values (e.source, st_startpoint(e.geom)), (e.target, st_endpoint(e.geom))) as v (vertex_id, geom)
            where e.name is not null and e.level = 0
                and e.highway in ('primary', 'secondary', 'tertiary', 'unclassified', 'pedestrian', 'road')
            group by v.vertex_id
            having count(*) > 2 and min(e.name) <> max(e.name)
        ),

        squares as materialized (
            select
                j.one, j.other, j.geom,
                floor(st_x(j.geom) * v_scale[0] / v_square_m)::integer as x,
                floor(st_y(j.geom) * v_scale[1] / v_square_m)::integer as y
            from junctions as j
        ),

        -- Count distinct pairs of street names, not vertices, because dual carriageways meet at four vertices.
        dense as materialized (
            select s.x + dx as x, s.y + dy as y
            from squares as s cross join generate_series(-1, 1) as dx cross join generate_series(-1, 1) as dy
            group by 1, 2
            having count(distinct s.one || '/' || s.other) >= v_fewest
        )

        select st_collect(s.geom)
        from squares as s
        -- "is true" makes the planner hash the subquery. Without it, the subquery was planned as a join and ran again
        -- for each junction, which took 15 s in Porto.
        where ((s.x, s.y) in (select d.x, d.y from dense as d)) is true
    );
end
$$;

comment on function core.centre_junctions(integer) is
'Returns the junctions (EPSG:4326) in new_edges (see core.stage_map) that indicate a city centre, for maps that have no buildings. A junction of named, non-residential streets qualifies if the 600 m square around it has at least six such junctions. Returns null if there are none.';
