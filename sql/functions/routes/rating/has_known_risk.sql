create or replace function core.has_known_risk(p_route core.offered_walk) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_route.known_m > 0 or p_route.begins_known
$$;

comment on function core.has_known_risk(core.offered_walk) is
'Returns whether a source of crime data covers any part of a walk. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.has_known_risk(core.offered_walk) to saferoute_api;
