create or replace function core.has_more_exposure(p_route core.offered_walk, p_shortest core.offered_walk)
returns boolean
language sql immutable parallel safe security invoker
as $$
select p_route.exposure_m - p_shortest.exposure_m >= 0.05 and core.has_known_risk(p_route)
$$;

comment on function core.has_more_exposure(core.offered_walk, core.offered_walk) is
'Returns whether a walk with crime data has more exposure than the shortest, by any amount that an answer shows. The '
'function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.has_more_exposure(core.offered_walk, core.offered_walk) to saferoute_api;
