create or replace function core.risk_area(p_city core.cities) returns geometry
language sql immutable parallel safe security invoker
as $$
select core.expand_metres(p_city.walkable_bounds, 250)
$$;

comment on function core.risk_area(core.cities) is
'Returns the rectangle (EPSG:4326) in which a crime can affect the risk of a city''s streets. The function sets no search_path, so that PostgreSQL can inline it.';
