create or replace function core.usual_aversions() returns float8[]
language sql immutable parallel safe security invoker
as $$
select '{0,3,12}'::float8[]
$$;

comment on function core.usual_aversions() is
'Returns the default risk aversions: those of the shortest, the balanced and the safest walk. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.usual_aversions() to saferoute_api;
