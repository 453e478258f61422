create or replace function core.thin_rim(p_city core.cities, p_area geometry, p_places geometry[], p_crimes bigint[])
returns geometry
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with squares as materialized (
    select s.* from core.density_squares(p_city, p_area, p_places, p_crimes) as s
),

quiet_parts as materialized (
    select
        d.geom,
        sum(s.covered_m) filter (where s.is_quiet_town) as covered_m,
        sum(s.uncovered_m) as uncovered_m
    from st_dump((select st_union(q.geom) from squares as q where q.is_quiet_town)) as d
    inner join squares as s on st_intersects(d.geom, s.geom)
    group by d.geom
),

-- The land on which crimes are as frequent as usual, with all that it encloses.
enclosed as materialized (
    select st_union(st_makepolygon(st_exteriorring(d.geom))) as geom
    from st_dump((select st_union(s.geom) from squares as s where not s.is_thin and not s.is_quiet_town)) as d
),

-- A rim has the streets of a small town, or is the fringe of a town that is not covered. A small district that ends at
-- a shore is neither, and a fringe under 350 m deep may be the force's own last blocks.
rim as materialized (
    select st_makevalid(st_transform(st_collect(q.geom), 4326)) as geom
    from quiet_parts as q
    cross join lateral st_intersection(q.geom, st_makevalid(st_transform(p_area, (p_city).utm_srid))) as c (covered)
    where not st_covers((select e.geom from enclosed as e), q.geom) and (
        q.covered_m >= (select least(15000, sum(s.covered_m) / 20) from squares as s)
        or (q.uncovered_m >= q.covered_m / 2 and not st_isempty(st_buffer(c.covered, -175, 2)))
    )
)

-- Stray rows that lie together, by chance or at a hospital, would leave small islands in the rim.
select st_union(r.geom, coalesce((
    select st_union(st_buffer(i.geom, 1e-6, 1))
    from st_dump(st_difference(p_area, r.geom)) as i
    where st_dwithin(i.geom, r.geom, 1e-6) and st_area(i.geom::geography) < least(5e5, st_area(p_area::geography) / 10)
), r.geom))
from rim as r
$$;

comment on function core.thin_rim(core.cities, geometry, geometry[], bigint[]) is
'Returns the built-up parts at the edge of p_area (EPSG:4326) that have far fewer crimes than is usual, or null if '
'there are none. Those crimes are typically the ones that a force records beyond its border. A quiet district that '
'busier ones enclose is no rim. The arrays are the columns of core.source_places.';
