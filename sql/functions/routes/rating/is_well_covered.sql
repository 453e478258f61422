create or replace function core.is_well_covered(p_route core.offered_walk) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_route.known_m >= 0.8 * p_route.length_m
$$;

comment on function core.is_well_covered(core.offered_walk) is
'Returns whether crime data cover enough of a walk to compare it with another. The function sets no search_path, so '
'that PostgreSQL can inline it.';
grant execute on function core.is_well_covered(core.offered_walk) to saferoute_api;
