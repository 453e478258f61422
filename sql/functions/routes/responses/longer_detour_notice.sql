create or replace function core.longer_detour_notice(p_city core.cities, p_offer core.walk_offer, p_route core.offered_walk) returns text
language plpgsql stable parallel safe security invoker
as $$
declare
    v_walk constant core.found_walk := core.most_cautious_walk(p_offer.found_walks);
begin
    if v_walk.aversion <= p_route.best_for or (core.measure_walk(p_city, p_offer.trip, v_walk)).isolated_m > p_route.isolated_m / 2 then
        return null;
    end if;
    return format('A longer walk of %s m avoids most of that: allow a longer detour to get it.', 10 * round(v_walk.length_m / 10));
end
$$;

comment on function core.longer_detour_notice(core.cities, core.walk_offer, core.offered_walk) is
'Returns a sentence that suggests allowing a longer detour, if the detour limit excluded a walk with at most half the isolated metres of p_route. Returns null if there is no such walk.';
grant execute on function core.longer_detour_notice(core.cities, core.walk_offer, core.offered_walk) to saferoute_api;
