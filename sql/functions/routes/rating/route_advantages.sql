create or replace function core.route_advantages(p_route core.offered_walk, p_shortest core.offered_walk) returns text[]
language sql immutable parallel safe security invoker
as $$
select array_remove(array[
    case
        when core.is_well_covered(p_route) and core.is_well_covered(p_shortest)
            and p_route.exposure_m < 0.99 * p_shortest.exposure_m then 'less_crime'
    end,
    case when core.is_isolation_notable(p_shortest.isolated_m - p_route.isolated_m) then 'less_isolation' end,
    case
        when core.follows_fast_road(p_shortest.fast_m - p_route.fast_m)
            or cardinality(p_shortest.unmarked_crossings) > coalesce(cardinality(p_route.unmarked_crossings), 0)
            then 'less_traffic'
    end
], null)
$$;

comment on function core.route_advantages(core.offered_walk, core.offered_walk) is
'Returns in what a walk is better than the shortest one, as keywords for apps to translate. The function sets no '
'search_path, so that PostgreSQL can inline it.';
grant execute on function core.route_advantages(core.offered_walk, core.offered_walk) to saferoute_api;
