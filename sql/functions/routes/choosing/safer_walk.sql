create or replace function core.safer_walk(p_trip core.trip, p_found core.found_walk[], p_routes core.offered_walk[]) returns json
language plpgsql stable parallel safe security invoker
as $$
declare
    -- A walk beyond the detour limit is worth mentioning only if it at least halves the exposure.
    v_much constant float8 := 0.5;
    v_walk constant core.found_walk := core.most_cautious_walk(p_found);
    v_sums record;
begin
    for v_n in 1..cardinality(p_routes) loop
        if v_walk.aversion <= p_routes[v_n].best_for then
            return null;
        end if;
    end loop;
    v_sums := core.walk_exposure(v_walk, p_trip);
    if v_sums.exposure_m > v_much * (select min(r.exposure_m) from unnest(p_routes) as r) then
        return null;
    end if;
    -- Do not suggest a walk that is more isolated than the shortest. Little crime is recorded in the woods, so a long
    -- way through them has a low exposure without being safer.
    if v_sums.isolated_m > (select (core.walk_exposure(w, p_trip)).isolated_m from unnest(p_found) as w where w.aversion = 0 limit 1) then
        return null;
    end if;
    return json_build_object(
        'aversion', v_walk.aversion,
        'length_m', round(v_walk.length_m::numeric, 1),
        'duration_s', round((v_walk.length_m / p_trip.speed_mps)::numeric),
        'exposure', round(v_sums.exposure_m::numeric, 1),
        'isolated_m', core.rounded(v_sums.isolated_m, 0.1));
end
$$;

comment on function core.safer_walk(core.trip, core.found_walk[], core.offered_walk[]) is
'Returns the field much_safer_walk of an api.safe_routes response, or null. The field describes the most risk-averse walk found, and is set only if three conditions hold: that walk exceeds the detour limit, it has at most half the exposure of every offered walk, and it is no more isolated than the shortest walk. The field includes the aversion with which to request the walk.';
grant execute on function core.safer_walk(core.trip, core.found_walk[], core.offered_walk[]) to saferoute_api;
