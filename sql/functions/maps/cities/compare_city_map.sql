create or replace function core.compare_city_map(
    p_city_id integer, p_bounds geometry, out is_elsewhere boolean, out distance_km float8
)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    not c.walkable_bounds && p_bounds as is_elsewhere,
    st_distancesphere(st_centroid(c.walkable_bounds), st_centroid(p_bounds)) / 1000 as distance_km
from core.cities as c
where c.city_id = p_city_id
$$;

comment on function core.compare_city_map(integer, geometry) is
'Returns whether a new map with these bounds is of another place than a city''s present map, and the distance between '
'their centres. It is of another place if the bounds do not overlap.';
