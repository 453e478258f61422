create or replace function core.is_distant_end(p_distance_m float8) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_distance_m >= 50
$$;

comment on function core.is_distant_end(float8) is
'Returns whether a walk begins or ends so far from the requested position that the walker must be told. The function '
'sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_distant_end(float8) to saferoute_api;
