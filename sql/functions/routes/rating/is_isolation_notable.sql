create or replace function core.is_isolation_notable(p_isolated_m float8) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_isolated_m >= 100
$$;

comment on function core.is_isolation_notable(float8) is
'Returns whether so many isolated metres belong in the summary of a walk. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.is_isolation_notable(float8) to saferoute_api;
