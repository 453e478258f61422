create or replace function core.silent_areas(p_city core.cities, p_area geometry, p_places geometry[]) returns geometry
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
-- The circle through the corners of a Delaunay triangle holds no other point, so a large circle has no report.
with triangles as materialized (
    select t.geom, st_distance(k.a, k.b) * st_distance(k.b, k.c) * st_distance(k.c, k.a) / nullif(4 * st_area(t.geom), 0) as radius_m
    from st_dump(st_delaunaytriangles(st_transform(st_collect(p_places), (p_city).utm_srid))) as t
    cross join lateral (
        select st_pointn(r.ring, 1), st_pointn(r.ring, 2), st_pointn(r.ring, 3) from st_exteriorring(t.geom) as r (ring) offset 0
    ) as k (a, b, c)
),

-- A circle of this size would hold about 24 places if they were spread as thinly as in the source's quiet parts.
large as materialized (
    select greatest(500, 2.5 * percentile_cont(0.9) within group (order by t.radius_m)) as radius_m
    from triangles as t
    having count(*) >= 200
),

gaps as materialized (
    select st_transform(g.geom, 4326) as geom
    from large as l
    cross join lateral (select st_union(t.geom) from triangles as t where t.radius_m > l.radius_m) as u (geom)
    -- Keep the streets of the outermost crimes covered.
    cross join lateral st_buffer(u.geom, -75, 2) as s (geom)
    cross join lateral st_dump(st_intersection(s.geom, st_makevalid(st_transform(p_area, (p_city).utm_srid)))) as g
    where not st_isempty(st_buffer(g.geom, -0.6 * l.radius_m, 2))
)

select st_collect(g.geom)
from gaps as g
cross join lateral (select st_area(st_intersection(g.geom, (p_city).walkable_bounds)::geography) offset 0) as m (mapped_m2)
-- A gap on the map with under 2 km of streets to a square kilometre is a park or a lake, where few crimes are expected.
where m.mapped_m2 < st_area(g.geom::geography) / 2 or (
    select sum(st_length(st_intersection(e.geom, g.geom)::geography)) > m.mapped_m2 / 500
    from core.road_edges as e
    where e.city_id = (p_city).city_id and st_intersects(g.geom, e.geom) and core.is_neighbourhood_street(e.highway)
)
$$;

comment on function core.silent_areas(core.cities, geometry, geometry[]) is
'Returns the parts of p_area (EPSG:4326) that are about a kilometre wide or more, may be inhabited, and have none of the points p_places. They are usually towns with a police of their own. Returns null if there is none.';
