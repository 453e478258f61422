create or replace function core.whole_bearing(p_bearing float8) returns integer
language sql immutable parallel safe security invoker
as $$
select (round(p_bearing)::integer + 720) % 360
$$;

comment on function core.whole_bearing(float8) is
'Returns a bearing as OSRM gives it: whole degrees from 0 to 359. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.whole_bearing(float8) to saferoute_api;
