-- A new map is of another place only if it does not overlap the city's present one.
select plan(3);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('London', 'Europe/London', 32630, st_makeenvelope(-0.2, 51.4, 0, 51.6, 4326));
create temporary view maps as
select
    m.map,
    n.is_elsewhere,
    round(n.distance_km)::integer as km
from (
    values
    ('shifted', st_makeenvelope(-0.01, 51.59, 0.5, 52, 4326)),
    ('district', st_makeenvelope(-0.15, 51.45, -0.14, 51.46, 4326)),
    ('northern town', st_makeenvelope(-0.2, 52.4, 0, 52.6, 4326))
) as m (map, bounds)
cross join core.cities as c
cross join core.compare_city_map(c.city_id, m.bounds) as n
where c.name = 'London';

select is(is_elsewhere, false, 'a map that shares a corner is of the same place') from maps
where map = 'shifted';
select is(is_elsewhere, false, 'a map of one district is of the same place') from maps
where map = 'district';
select results_eq(
    $$select is_elsewhere, km from maps where map = 'northern town'$$, 'values (true, 111)',
    'a map one degree further north is of another place, 111 km away'
);
