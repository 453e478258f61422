create or replace function core.density_squares(
    p_city core.cities, p_area geometry, p_places geometry[], p_crimes bigint[]
) returns table (geom geometry, is_thin boolean, is_quiet_town boolean, covered_m float8, uncovered_m float8)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
set enable_nestloop = 'off' -- The planner cannot estimate the number of squares.
as $$
declare
    v_side_m constant float8 := 200;
    -- A square is built up if it has 6 km of streets to a square kilometre. Docks, parks and fields have less.
    v_built_up_m constant float8 := 6000 * (v_side_m / 1000) ^ 2;
    -- Chance gives under a fifth of this many expected crimes about once in 2,000 times.
    v_least_expected constant float8 := 12;
    -- A block grows until it has this many crimes on average, or reaches this many squares from its centre.
    v_crimes_per_block constant float8 := 30;
    v_most_reach constant integer := 4;
    -- A block is thin below a share of the usual crimes that lies between these two.
    v_least_thin_share constant float8 := 0.2;
    v_most_thin_share constant float8 := 0.55;
    v_margin_degrees constant float8 := 0.01;
    v_area constant geometry := st_transform(
        st_intersection(p_area, st_expand(p_city.walkable_bounds, v_margin_degrees)), p_city.utm_srid
    );
begin
    return query
    with contents as (
        select p.geom, p.crimes, 0 as metres from unnest(p_places, p_crimes) as p (geom, crimes)
        union all
        select st_lineinterpolatepoint(e.geom, 0.5), 0, e.length_m
        from core.road_edges as e
        where e.city_id = p_city.city_id and core.is_neighbourhood_street(e.highway)
    ),

    placed as materialized (
        select st_transform(c.geom, p_city.utm_srid) as geom, c.crimes, c.metres, st_covers(p_area, c.geom) as is_inside
        from contents as c
    ),

    sums as (
        select
            floor(st_x(p.geom) / v_side_m) as x, floor(st_y(p.geom) / v_side_m) as y,
            sum(p.crimes) filter (where p.is_inside) as crimes,
            sum(p.metres) filter (where p.is_inside) as metres,
            sum(p.metres) filter (where not p.is_inside) as uncovered_m
        from placed as p
        group by 1, 2
    ),

    squares as materialized (
        select
            g.i as x, g.j as y, g.geom, coalesce(s.crimes, 0)::float8 as crimes, coalesce(s.metres, 0) as metres,
            coalesce(s.uncovered_m, 0) as uncovered_m, st_covers(v_area, st_centroid(g.geom))::integer as inside
        from st_squaregrid(v_side_m, st_expand(v_area, v_side_m)) as g
        left join sums as s on s.x = g.i and s.y = g.j
        where s.x is not null or st_intersects(v_area, g.geom)
    ),

    -- A block is a square with its eight neighbours, or with more if crimes are too sparse to compare such blocks.
    reach as materialized (
        select least(
            v_most_reach, greatest(1, ceil((sqrt(v_crimes_per_block / nullif(avg(s.crimes), 0)) - 1) / 2))
        )::integer as squares
        from squares as s
        where s.metres > 0
    ),

    -- Land without streets counts as barely built up.
    blocks as materialized (
        select
            n.x + n.dx as x, n.y + n.dy as y, sum(n.crimes) as crimes,
            greatest(sum(n.metres), v_built_up_m * sum(n.inside), v_built_up_m) as metres,
            sum(n.metres) >= v_built_up_m * greatest(sum(n.inside), 1) as is_built_up
        from (
            select c.*, generate_series(-c.reach, c.reach) as dy
            from (
                select s.x, s.y, s.crimes, s.metres, s.inside, s.reach, generate_series(-s.reach, s.reach) as dx
                from (select q.*, (select r.squares from reach as r) as reach from squares as q) as s
            ) as c
        ) as n
        group by 1, 2
    ),

    -- A quarter of the crimes lie where there are fewer to a metre. Stray rows are too few to lower this figure.
    quartiles as materialized (
        select min(r.density) as low, min(r.density) filter (where r.below >= r.total * 3 / 4) as high
        from (
            select
                b.crimes / b.metres as density,
                sum(s.crimes) over (order by b.crimes / b.metres) as below,
                sum(s.crimes) over () as total
            from squares as s
            inner join blocks as b on b.x = s.x and b.y = s.y
        ) as r
        where r.below >= r.total / 4
    ),

    -- The more evenly crimes are spread, the smaller a drop stands out. This is Tukey's fence for outliers, two
    -- interquartile ranges below the lower quartile, on a logarithmic scale.
    usual as materialized (
        select
            q.low as density,
            least(v_most_thin_share, greatest(v_least_thin_share, (q.low / nullif(q.high, 0)) ^ 2)) as thin_share
        from quartiles as q
    ),

    judged as materialized (
        select
            b.x, b.y, b.crimes < e.crimes * (select u.thin_share from usual as u) as is_thin,
            b.is_built_up and e.crimes >= v_least_expected as is_telling
        from blocks as b
        cross join lateral (select b.metres * (select u.density from usual as u)) as e (crimes)
    ),

    -- The outer squares of a thin block are quiet too, unless they have many crimes. That gives a sharp border.
    quiet as materialized (
        select distinct n.x + n.d / 3 - 1 as x, n.y + n.d % 3 - 1 as y
        from (select j.x, j.y, generate_series(0, 8) as d from judged as j where j.is_thin and j.is_telling) as n
    )

    select
        s.geom,
        j.is_thin,
        q.x is not null and st_intersects(v_area, s.geom) and (
            j.is_thin or s.crimes < greatest(s.metres, v_built_up_m) * (select u.density from usual as u) / 3
        ),
        s.metres,
        s.uncovered_m
    from squares as s
    inner join judged as j on j.x = s.x and j.y = s.y
    left join quiet as q on q.x = s.x and q.y = s.y;
end
$$;

comment on function core.density_squares(core.cities, geometry, geometry[], bigint[]) is
'Divides the part of p_area (EPSG:4326) near a city''s map into squares of 200 m in its UTM zone. A square is thin if '
'its surroundings have far fewer crimes than is usual for their streets. It is quiet town if those are also built '
'up. covered_m and uncovered_m are the lengths of its streets within and outside p_area. The arrays are the columns '
'of core.source_places.';
