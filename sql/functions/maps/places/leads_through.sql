create or replace function core.leads_through(p_step_m geometry, p_building_m geometry) returns boolean
language sql immutable parallel safe security invoker
as $$
select coalesce(public.st_length(public.st_intersection(p_step_m, p_building_m)) > 3, false)
$$;

comment on function core.leads_through(geometry, geometry) is
'Returns whether more than 3 m of a line lie inside a building, which allows for a recessed door. Both are in metres. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.leads_through(geometry, geometry) to saferoute_api;
