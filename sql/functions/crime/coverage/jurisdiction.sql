create or replace function core.jurisdiction(p_city_id integer, p_area geometry, p_places geometry[], p_crimes bigint[]) returns geometry
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select b.geom
from (
    select o.outline from core.city_outlines as o where o.city_id = p_city_id
    union all
    select m.geom from core.boundaries as m where m.city_id = p_city_id
) as b (geom)
-- Crimes on a border street lie on both sides of a simplified outline, so allow about 150 m.
cross join lateral (select st_buffer(b.geom, 0.0015, 2) where st_area(b.geom) > st_area(p_area) / 4 offset 0) as w (widened)
where (
    select sum(p.crimes) filter (where st_intersects(w.widened, p.geom)) >= 0.95 * sum(p.crimes)
    from unnest(p_places, p_crimes) as p (geom, crimes)
)
order by st_area(b.geom)
limit 1
$$;

comment on function core.jurisdiction(integer, geometry, geometry[], bigint[]) is
'Returns the smallest border, from the geocoder or the city''s map, that holds 95 % of a source''s crimes, or null if none does. p_area is the hull of those crimes, and the arrays are the columns of core.source_places.';
