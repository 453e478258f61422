create or replace function analytics.city_reaches() returns table (city text, reach geometry)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
rows 5
as $$
select c.name, core.public_reach(c) as reach from core.cities as c
$$;

comment on function analytics.city_reaches() is 'Returns the box (EPSG:4326) in which each city can have crimes.';
grant execute on function analytics.city_reaches() to analyst;
