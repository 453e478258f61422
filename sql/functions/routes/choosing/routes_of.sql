create or replace function core.routes_of(
    p_city core.cities, p_trip core.trip, p_wish core.walk_wish, p_found core.found_walk[],
    p_measured core.offered_walk[] default '{}'
) returns core.offered_walk[]
language plpgsql stable parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_routes core.offered_walk[];
    v_route core.offered_walk;
    v_walk record;
begin
    for v_walk in
        select
            array_agg(distinct f.aversion order by f.aversion) as aversions, max((f.walk).aversion) as best_for,
            (f.walk).edge_ids, (f.walk).from_fractions, (f.walk).to_fractions
        from core.fitting_walks(p_found, p_wish.aversions, p_wish.max_detour) as f
        group by (f.walk).edge_ids, (f.walk).from_fractions, (f.walk).to_fractions
        -- Without crime data, core.routes_without_risk offers no walk between the shortest and the most cautious.
        having bool_or(f.aversion = 0 or f.aversion >= all(p_wish.aversions))
            or exists (select from core.risk_factors as r where r.city_id in (p_trip.city_id, p_trip.to_city_id))
        order by 1
    loop
        v_route := null;
        for v_n in 1..cardinality(p_measured) loop
            if p_measured[v_n].best_for = v_walk.best_for then
                v_route := p_measured[v_n];
            end if;
        end loop;
        v_route := coalesce(v_route, core.measure_walk(
            p_city, p_trip, (v_walk.best_for, v_walk.edge_ids, v_walk.from_fractions, v_walk.to_fractions, null, null),
            p_wish.guidance is not null));
        v_route.aversions := v_walk.aversions;
        v_routes := v_routes || v_route;
    end loop;
    return v_routes;
end
$$;

comment on function core.routes_of(core.cities, core.trip, core.walk_wish, core.found_walk[], core.offered_walk[]) is
'Returns the walks that core.fitting_walks chooses, with their totals, without duplicates and in ascending order of '
'risk aversion. p_measured is an earlier result for the same search, whose walks are not measured again.';
grant execute on function core.routes_of(core.cities, core.trip, core.walk_wish, core.found_walk[], core.offered_walk[])
to saferoute_api;
