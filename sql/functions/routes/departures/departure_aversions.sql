create or replace function core.departure_aversions() returns float8[]
language sql immutable parallel safe security invoker
as $$
select '{12}'::float8[]
$$;

comment on function core.departure_aversions() is
'Returns the risk aversion with which api.safest_departure compares departure times. It is the aversion of the safest walk. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.departure_aversions() to saferoute_api;
