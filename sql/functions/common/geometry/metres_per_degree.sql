create or replace function core.metres_per_degree(p_city_id integer) returns point
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select point(111320 * cos(radians(st_y(st_centroid(c.walkable_bounds)))), 111100)
from core.cities as c
where c.city_id = p_city_id
$$;

comment on function core.metres_per_degree(integer) is
'Returns the metres in a degree of longitude and of latitude at the centre of a city. Scaling by them is much faster than projecting, and exact enough to tell what is near.';
