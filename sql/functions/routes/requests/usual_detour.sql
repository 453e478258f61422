create or replace function core.usual_detour() returns float8
language sql immutable parallel safe security invoker
as $$
-- Few people accept a detour of more than 50 %.
select 0.5::float8
$$;

comment on function core.usual_detour() is
'Returns the default limit on detours, as a share of the shortest walk. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.usual_detour() to saferoute_api;
