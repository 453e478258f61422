create or replace function core.match_lamps(p_city_id integer) returns bigint[]
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set enable_mergejoin = off
set enable_nestloop = off
set work_mem = '32MB'
as $$
declare
    v_scale constant point := core.metres_per_degree(p_city_id);
    v_reach_m constant float8 := 20;
    -- If the map says that a way is unlit, a lamp farther from it probably belongs to the road beside it.
    v_unlit_reach_m constant float8 := 15;
    v_sample_m constant float8 := 10;
    -- The circle of a lamp touches at most four cells of this size.
    v_cell_m constant float8 := 2 * v_reach_m;
    v_used bigint[];
begin
    perform 'PRAGMA:TABLE: new_edges (like core.road_edges)';
    perform 'PRAGMA:TABLE: street_lamps (feature_id bigint, level smallint, geom geometry)';
    perform 'PRAGMA:TABLE: lit_edges (edge_id bigint)';
    if not exists (select from street_lamps) then
        return '{}';
    end if;
    analyze street_lamps (level), new_edges (level);
    -- Each offset 0 keeps the planner from computing an expression again wherever it is used.
    with lamps as materialized (
        select
            l.feature_id, l.level, l.at,
            floor((l.at[0] + unnest('{-1,-1,1,1}'::integer[]) * v_reach_m) / v_cell_m)::integer as x,
            floor((l.at[1] + unnest('{-1,1,-1,1}'::integer[]) * v_reach_m) / v_cell_m)::integer as y
        from (
            select s.feature_id, s.level, point(st_x(s.geom) * v_scale[0], st_y(s.geom) * v_scale[1]) as at
            from street_lamps as s
            offset 0 -- noqa: AM09
        ) as l
    ),

    samples as (
        select
            e.edge_id, e.is_lit, e.level, e.can_change, e.points, generate_series(1, e.points) as number,
            st_lineinterpolatepoint(e.line, (generate_series(1, e.points) - 0.5::float8) / e.points)::point as at
        from (
            select
                b.edge_id, b.is_lit, b.level, st_scale(b.geom, v_scale[0], v_scale[1]) as line,
                ceil(b.length_m / v_sample_m)::integer as points,
                -- Lamps say nothing about hours, so those of the map stay.
                b.is_lit is not true and b.lamp_hours is null as can_change
            from new_edges as b
            -- The lamps of the street do not shine into a car park. Only its isolation shows one on an older map.
            where b.level < 0 or b.isolation_reason is distinct from 'tunnel'
                and b.edge_id not in (select c.edge_id from core.car_park_edges as c where c.city_id = p_city_id)
            offset 0 -- noqa: AM09
        ) as e
    ),

    shining as materialized (
        select s.edge_id, s.number, s.points, s.can_change, l.feature_id
        from samples as s
        inner join lamps as l on l.x = floor(s.at[0] / v_cell_m)::integer and l.y = floor(s.at[1] / v_cell_m)::integer
        where s.at <-> l.at <= case when not s.is_lit then v_unlit_reach_m else v_reach_m end
            and coalesce(l.level = s.level, s.level >= 0)
            -- A lamp of the map, which has no feature, does not overrule the same map's lit=no.
            and (l.feature_id is not null or s.is_lit is null)
    ),

    lit as (
        insert into lit_edges (edge_id)
        select p.edge_id
        from (select distinct s.edge_id, s.number, s.points from shining as s where s.can_change) as p
        group by p.edge_id, p.points
        having 3 * count(*) >= 2 * p.points
    )

    select array(select distinct s.feature_id from shining as s) into v_used;
    analyze lit_edges;
    return v_used;
end
$$;

comment on function core.match_lamps(integer) is
'Fill lit_edges (see core.stage_map) with the edges of new_edges that are not yet lit, and of which two thirds lie '
'within 20 m of the street_lamps. Returns the feature_id of each lamp that shines on any edge.';
