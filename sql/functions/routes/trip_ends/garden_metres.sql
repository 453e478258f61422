create or replace function core.garden_metres() returns float8
language sql immutable parallel safe security invoker
as $$
select 30::float8
$$;

comment on function core.garden_metres() is
'Returns the depth in metres of a front garden. Maps rarely have its gate, so a fence this close to a house is no obstacle. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.garden_metres() to saferoute_api;
