create or replace function core.mark_isolation(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set enable_mergejoin = off
set enable_bitmapscan = off
set plan_cache_mode = force_custom_plan
set work_mem = '16MB'
as $$
declare
    v_scale constant point := core.metres_per_degree(p_city_id);
    -- A path this close to a street can be seen from it.
    v_street_m constant float8 := 30;
    -- These are the sizes of the cells in core.survey_map.
    v_coarse_m constant float8 := 40;
    v_fine_m constant float8 := 15;
    v_fine_rows int4range;
begin
    perform 'PRAGMA:TABLE: edge_batch (like core.road_edges)';
    perform 'PRAGMA:TABLE: public_streets (name text, is_lit boolean, level smallint, geom geometry, line geometry)';
    perform 'PRAGMA:TABLE: open_land (kind text, geom geometry)';
    perform 'PRAGMA:TABLE: peopled_cells (layer text, y integer, xs int4multirange)';
    select int4range(floor(min(st_ymin(e.geom)) * v_scale[1] / v_fine_m)::integer - 1, floor(max(st_ymax(e.geom)) * v_scale[1] / v_fine_m)::integer + 2)
    into v_fine_rows
    from edge_batch as e;

    -- Adding the empty set decompresses each row of cells once, instead of once for each sample.
    with town as materialized (select c.y, c.xs + '{}' as xs from peopled_cells as c where c.layer = 'town'),

    by_buildings as materialized (select c.y, c.xs + '{}' as xs from peopled_cells as c where c.layer = 'buildings' and c.y <@ v_fine_rows),

    by_shops as materialized (select c.y, c.xs + '{}' as xs from peopled_cells as c where c.layer = 'shops' and c.y <@ v_fine_rows),

    edges as (
        select
            e.edge_id, e.geom, e.level, k.class, e.is_sidewalk or k.class = 'street' as is_street,
            e.highway = 'pedestrian' or k.class = 'path' as is_car_free,
            ceil(e.length_m / case when k.class = 'path' then 20 else 50 end)::integer as points,
            case
                when e.level < 0 then 'tunnel'
                when not e.is_lit then 'unlit'
                when not e.has_sidewalk and e.highway ~ '^(trunk|primary|secondary|tertiary)' then 'no sidewalk'
            end as reason
        from edge_batch as e
        -- offset 0 keeps the planner from computing an expression again wherever it is used.
        cross join lateral (select core.way_class(e.highway) offset 0) as k (class)
        offset 0
    ),

    samples as (
        select
            e.edge_id, e.level, e.class, e.is_street, e.is_car_free, e.points, e.reason, l.land, p.geom,
            st_x(p.geom) * v_scale[0] as x, st_y(p.geom) * v_scale[1] as y,
            -- A sample is deep inside the land only if the points 30 m away on all four sides are on such land too. A
            -- park's outline often includes the street along its edge, which has houses on the other side.
            case when l.land is not null then not exists (
                select from (
                    select st_translate(p.geom, d.x * v_street_m / v_scale[0], d.y * v_street_m / v_scale[1])
                    from (values (1, 0), (-1, 0), (0, 1), (0, -1)) as d (x, y)
                    offset 0
                ) as beside (geom)
                where not exists (select from open_land as o where st_intersects(o.geom, beside.geom) offset 0)
            ) else false end as is_deep
        from edges as e
        cross join lateral (select st_lineinterpolatepoint(e.geom, (generate_series(1, e.points) - 0.5::float8) / e.points)) as p (geom)
        left join lateral (
            select o.kind from open_land as o
            where e.reason is null and st_intersects(o.geom, p.geom)
            order by array_position('{woods,cemetery,park,industrial}', o.kind)
            limit 1
        ) as l (land) on true
        offset 0
    ),

    -- A lamp is no company, so light ends no isolation. It only lowers core.night_penalty.
    judged as (
        select s.edge_id, s.points, case
            when exists (
                select from core.car_park_edges as c
                where c.edge_id = s.edge_id and (c.outline is null or st_intersects(c.outline, s.geom))
            ) then 'tunnel'
            when s.reason is not null then s.reason
            when s.is_deep and s.land <> 'industrial' and (s.is_car_free or not n.is_by_building) then s.land
            when s.class = 'residential' and not (s.is_deep and s.land = 'industrial') then null
            when h.xs @> floor(s.x / v_fine_m)::integer and (s.land is null or s.is_street) then null
            when s.land = 'industrial' then 'industrial'
            when s.class = 'service' then coalesce(s.land, 'service road')
            when s.land is null and n.is_by_building then null
            when not s.is_street and not exists (
                select from public_streets as r
                where r.geom && st_expand(s.geom, v_street_m / v_scale[0], v_street_m / v_scale[1])
                    -- Ignore streets above the path, because nobody on a bridge sees the path below it.
                    and r.level <= s.level and st_dwithin(r.line, st_point(s.x, s.y, 4326), v_street_m)
            ) then coalesce(s.land, 'away from streets')
            when n.is_by_building then null
            when not coalesce(t.xs @> floor(s.x / v_coarse_m)::integer, false) then 'far from houses'
        end as reason
        from samples as s
        left join town as t on t.y = floor(s.y / v_coarse_m)::integer
        left join by_buildings as b on b.y = floor(s.y / v_fine_m)::integer
        left join by_shops as h on h.y = floor(s.y / v_fine_m)::integer
        cross join lateral (select coalesce(b.xs @> floor(s.x / v_fine_m)::integer, false)) as n (is_by_building)
        offset 0
    ),

    rated as materialized (
        select j.edge_id, count(*)::real / j.points as isolation, mode() within group (order by j.reason) as reason
        from judged as j
        where j.reason is not null
        group by j.edge_id, j.points
    )

    update edge_batch as e
    set isolation = r.isolation, isolation_reason = r.reason
    from rated as r
    where e.edge_id = r.edge_id;

    -- A lit edge has shops if one is within sight of at least a third of its sample points.
    with by_shops as materialized (select c.y, c.xs + '{}' as xs from peopled_cells as c where c.layer = 'shops' and c.y <@ v_fine_rows),

    lined as materialized (
        select e.edge_id
        from edge_batch as e
        cross join lateral (
            select st_lineinterpolatepoint(e.geom, (generate_series(1, ceil(e.length_m / 50)::integer) - 0.5::float8) / ceil(e.length_m / 50))
        ) as p (geom)
        left join by_shops as h on h.y = floor(st_y(p.geom) * v_scale[1] / v_fine_m)::integer
        where e.is_lit
        group by e.edge_id
        having 3 * count(*) filter (where h.xs @> floor(st_x(p.geom) * v_scale[0] / v_fine_m)::integer) >= count(*)
    )

    update edge_batch as e set has_shops = true from lined as l where e.edge_id = l.edge_id;
end
$$;

comment on function core.mark_isolation(integer) is
'Set isolation and has_shops for the edges in edge_batch (see core.stage_map), after core.mark_sidewalks. Each edge is sampled every 20 to 50 m. docs/explanations/isolation.md has the rules.';
