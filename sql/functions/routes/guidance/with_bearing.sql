create or replace function core.with_bearing(p_bearings integer[], p_bearing integer) returns integer[]
language sql immutable parallel safe security invoker
as $$
select p_bearings[:width_bucket(p_bearing - 1, p_bearings)] || array[p_bearing] || p_bearings[width_bucket(p_bearing, p_bearings) + 1:]
$$;

comment on function core.with_bearing(integer[], integer) is
'Adds a whole bearing to an ascending array of distinct bearings. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.with_bearing(integer[], integer) to saferoute_api;
