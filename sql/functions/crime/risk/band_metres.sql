create or replace function core.band_metres() returns float8
language sql immutable parallel safe security invoker
as $$
select 100::float8
$$;

comment on function core.band_metres() is
'Returns the height in metres of the east-west strips (bands) by which core.recent_crimes is indexed. Changing it needs a migration that rebuilds that table for all cities. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.band_metres() to saferoute_api;
