create or replace function core.public_reach(p_city core.cities) returns geometry
language sql immutable parallel safe security invoker
as $$
select core.expand_metres(p_city.walkable_bounds, 5000)
$$;

comment on function core.public_reach(core.cities) is
'Returns the box (EPSG:4326) in which api.crimes_near can show crimes for a city. The function sets no search_path, so that PostgreSQL can inline it.';
