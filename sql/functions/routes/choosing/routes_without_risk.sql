create or replace function core.routes_without_risk(
    p_city core.cities, p_trip core.trip, p_wish core.walk_wish, p_found core.found_walk[], p_routes core.offered_walk[]
) returns core.offered_walk[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_highest constant float8 := (select max(a) from unnest(p_wish.aversions) as a);
    v_routes core.offered_walk[] := p_routes;
    v_shortest core.offered_walk;
    v_cautious core.offered_walk;
    v_meets_traffic boolean;
    v_is_fitter boolean;
begin
    if v_routes[1].aversions[1] <> 0 then
        p_wish.aversions := array[0, v_highest];
        v_routes := core.routes_of(p_city, p_trip, p_wish, p_found, p_routes);
    end if;
    v_shortest := v_routes[1];
    v_shortest.aversions := '{0}';
    v_shortest.best_for := 0;
    v_meets_traffic := v_shortest.fast_m > 0 or v_shortest.unmarked_crossings <> '{}'
        or core.follows_fast_road(v_shortest.carriageway_m - v_routes[cardinality(v_routes)].carriageway_m);
    v_is_fitter := 'more_step_free' = any(core.route_advantages(v_routes[cardinality(v_routes)], v_shortest));
    if v_highest = 0 or (p_trip.is_dark or v_meets_traffic or v_is_fitter) is not true then
        return array[v_shortest];
    end if;
    foreach v_cautious in array v_routes loop
        exit when v_highest = any(v_cautious.aversions);
    end loop;
    if v_cautious.aversions[1] = 0 then
        v_cautious.aversions := array[0, v_highest];
        return array[v_cautious];
    end if;
    v_cautious.aversions := array[v_highest];
    return array[v_shortest, v_cautious];
end
$$;

comment on function core.routes_without_risk(core.cities, core.trip, core.walk_wish, core.found_walk[], core.offered_walk[]) is
'Returns the walks to offer if crime data covers none of p_routes, the result of core.routes_of for the other arguments. These are the shortest walk and the walk for the highest aversion. By day, the second is offered only if the first meets traffic, or is less surely step-free. p_found must include the shortest walk.';
grant execute on function core.routes_without_risk(core.cities, core.trip, core.walk_wish, core.found_walk[], core.offered_walk[])
to saferoute_api;
