create or replace function core.city_of_place(p_place geometry) returns table (city_id integer)
language sql stable parallel safe security invoker
-- This function returns a table, is not STRICT and sets no search_path, so that PostgreSQL can inline it.
as $$
select c.city_id from core.cities as c
where core.public_reach(c) && p_place
order by c.walkable_bounds && p_place desc, st_area(c.walkable_bounds) asc, c.city_id asc
limit 1
$$;

comment on function core.city_of_place(geometry) is
'Returns the city for which analysts count a point or a cell (EPSG:4326): the smallest whose map reaches it, or else '
'the smallest within 5 km. Returns no row if there is none.';
