create or replace function core.has_reliable_risk(p_route core.offered_walk) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_route.known_m >= 0.8 * p_route.length_m and p_route.risk_verdict is distinct from 'chance'
$$;

comment on function core.has_reliable_risk(core.offered_walk) is
'Returns whether a walk may claim an advantage in crime. Crime data must cover most of it, and the map must not have '
'failed its test. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.has_reliable_risk(core.offered_walk) to saferoute_api;
