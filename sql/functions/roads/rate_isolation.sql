create or replace function core.rate_isolation(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set enable_mergejoin = off
set work_mem = '64MB'
as $$
declare
    v_scale constant point := core.metres_per_degree(p_city_id);
    -- A path this close to a street can be seen from it.
    v_street_m constant float8 := 30;
    v_coarse_m constant float8 := 40;
    v_fine_m constant float8 := 15;
    v_has_shops constant boolean := exists (select from core.road_surroundings as s where s.city_id = p_city_id and s.kind = 'shop');
begin
    with signs as materialized (
        select s.kind, st_scale(s.geom, v_scale[0], v_scale[1]) as geom
        from (
            select r.kind, r.geom from core.road_surroundings as r where r.city_id = p_city_id and r.kind in ('building', 'shop')
            union all
            select 'residential', e.geom from core.road_edges as e
            where e.city_id = p_city_id and core.way_class(e.highway) = 'residential' and e.level >= 0
            union all
            select 'junction', core.centre_junctions(p_city_id)
        ) as s
    ),

    -- "town" is the area within earshot of homes or workplaces. "by_buildings" and "by_shops" are the areas within
    -- sight of them. The grid adds about half a cell to each distance, so the arguments 130 and 90 below give distances
    -- of about 150 m and 110 m.
    town as materialized (
        select t.y, range_agg(t.xs) as xs
        from (
            select * from core.cells_within((select st_collect(s.geom) from signs as s where s.kind = 'residential'), v_coarse_m, 130)
            union all
            select * from core.cells_within((select st_collect(s.geom) from signs as s where s.kind <> 'residential'), v_coarse_m, 90)
        ) as t
        group by t.y
    ),

    by_buildings as materialized (
        select * from core.cells_within((select st_collect(s.geom) from signs as s where s.kind in ('building', 'shop')), v_fine_m, 35)
    ),

    by_shops as materialized (
        select * from core.cells_within((select st_collect(s.geom) from signs as s where s.kind = 'shop'), v_fine_m, 25)
    ),

    on_land as materialized (
        select distinct e.edge_id
        from core.road_surroundings as s
        cross join lateral (
            select r.edge_id from core.road_edges as r where st_intersects(s.geom, r.geom) and r.city_id + 0 = p_city_id offset 0
        ) as e
        where s.city_id = p_city_id and s.kind in ('woods', 'cemetery', 'park', 'industrial')
    ),

    edges as materialized (
        select
            e.edge_id, e.geom, k.class, e.is_lit is true as is_lit, e.is_sidewalk or k.class = 'street' as is_street,
            e.highway = 'pedestrian' or k.class = 'path' as is_car_free, o.edge_id is not null as touches_land,
            case
                -- One sample point is enough for a service road if it touches no park or similar land and the map has
                -- no shops. Its isolation is then the same along its whole length.
                when k.class = 'service' and o.edge_id is null and not v_has_shops then 1
                else ceil(e.length_m / case when k.class = 'path' then 20 else 50 end)::integer
            end as points,
            case
                when e.level < 0 then 'tunnel'
                when not e.is_lit then 'unlit'
                when not e.has_sidewalk and e.highway ~ '^(trunk|primary|secondary|tertiary)' then 'no sidewalk'
            end as reason,
            case when k.class = 'path' and not e.is_sidewalk then (
                select st_scale(st_collect(n.geom), v_scale[0], v_scale[1])
                from core.streets_near(p_city_id, st_expand(e.geom, v_street_m / v_scale[0], v_street_m / v_scale[1])) as n
                -- Ignore streets above the path, because nobody on a bridge sees the path below it.
                where n.level <= e.level
            ) end as streets
        from core.road_edges as e
        cross join lateral (select core.way_class(e.highway)) as k (class)
        left join on_land as o on o.edge_id = e.edge_id
        where e.city_id = p_city_id and (k.class <> 'residential' or e.level < 0 or not e.is_lit or o.edge_id is not null)
    ),

    samples as (
        select
            e.edge_id, e.class, e.is_lit, e.is_street, e.is_car_free, e.points, e.reason, l.land,
            st_x(p.geom) * v_scale[0] as x, st_y(p.geom) * v_scale[1] as y,
            e.streets is not null and st_dwithin(e.streets, st_scale(p.geom, v_scale[0], v_scale[1]), v_street_m) as is_by_street,
            -- A sample is deep inside the land only if the points 30 m away on all four sides are on such land too. A
            -- park's outline often includes the street along its edge, which has houses on the other side.
            case when l.land is not null then not exists (
                select from (values (1, 0), (-1, 0), (0, 1), (0, -1)) as d (x, y)
                where core.land_at(p_city_id, st_translate(p.geom, d.x * v_street_m / v_scale[0], d.y * v_street_m / v_scale[1])) is null
            ) else false end as is_deep
        from edges as e
        cross join lateral generate_series(1, e.points) as i
        -- offset 0 keeps the planner from computing an expression again wherever it is used.
        cross join lateral (select st_lineinterpolatepoint(e.geom, (i - 0.5::float8) / e.points) as geom offset 0) as p
        cross join lateral (select case when e.touches_land then core.land_at(p_city_id, p.geom) end offset 0) as l (land)
        offset 0
    ),

    judged as (
        select s.edge_id, s.points, case
            when s.reason is not null then s.reason
            when s.is_deep and s.land <> 'industrial' and (s.is_car_free or not coalesce(b.xs @> floor(s.x / v_fine_m)::integer, false)) then s.land
            when s.class = 'residential' and not (s.is_deep and s.land = 'industrial') then null
            when h.xs @> floor(s.x / v_fine_m)::integer and (s.land is null or s.is_street) then null
            when s.land = 'industrial' then 'industrial'
            when s.land is not null and not s.is_street and not s.is_by_street then s.land
            -- A lamp is no company, so a lit path still needs a street or a building nearby.
            when s.is_lit and (s.class <> 'path' or s.is_street or s.is_by_street) then null
            when s.class = 'service' then 'service road'
            when b.xs @> floor(s.x / v_fine_m)::integer then null
            when not s.is_street and not s.is_by_street then 'away from streets'
            when not coalesce(t.xs @> floor(s.x / v_coarse_m)::integer, false) then 'far from houses'
        end as reason
        from samples as s
        left join town as t on t.y = floor(s.y / v_coarse_m)::integer
        left join by_buildings as b on b.y = floor(s.y / v_fine_m)::integer
        left join by_shops as h on h.y = floor(s.y / v_fine_m)::integer
        offset 0
    ),

    rated as (
        select j.edge_id, count(*)::real / j.points as isolation, mode() within group (order by j.reason) as reason
        from judged as j
        where j.reason is not null
        group by j.edge_id, j.points
        order by j.edge_id
    )

    update core.road_edges as e
    set isolation = r.isolation, isolation_reason = r.reason
    from rated as r
    where e.edge_id = r.edge_id;

    -- A lit edge has shops if one is within sight of at least a third of its sample points.
    with by_shops as materialized (
        select * from core.cells_within((
            select st_scale(st_collect(s.geom), v_scale[0], v_scale[1])
            from core.road_surroundings as s where s.city_id = p_city_id and s.kind = 'shop'), v_fine_m, 25)
    ),

    lined as (
        select e.edge_id
        from core.road_edges as e
        cross join lateral generate_series(1, ceil(e.length_m / 50)::integer) as i
        cross join lateral (select st_lineinterpolatepoint(e.geom, (i - 0.5::float8) / ceil(e.length_m / 50)) as geom offset 0) as p
        left join by_shops as h on h.y = floor(st_y(p.geom) * v_scale[1] / v_fine_m)::integer
        where v_has_shops and e.city_id = p_city_id and e.is_lit
        group by e.edge_id
        having 3 * count(*) filter (where h.xs @> floor(st_x(p.geom) * v_scale[0] / v_fine_m)::integer) >= count(*)
    )

    update core.road_edges as e set has_shops = true from lined as l where e.edge_id = l.edge_id;
end
$$;

comment on function core.rate_isolation(integer) is
'Set isolation and has_shops for the newly stored edges of a city, after core.find_sidewalks. Each edge is sampled every 20 to 50 m. docs/explanations/isolation.md has the rules.';
