create or replace function core.safer_walk(
    p_city core.cities, p_trip core.trip, p_found core.found_walk[], p_routes core.offered_walk[]
) returns core.offered_walk
language plpgsql stable parallel safe security invoker
as $$
declare
    -- A walk beyond the detour limit is worth mentioning only if it at least halves the exposure.
    v_much constant float8 := 0.5;
    v_walk constant core.found_walk := core.most_cautious_walk(p_found);
    v_safer core.offered_walk;
begin
    for v_n in 1..cardinality(p_routes) loop
        if v_walk.aversion <= p_routes[v_n].best_for then
            return null;
        end if;
    end loop;
    v_safer := core.measure_walk(p_city, p_trip, v_walk);
    if v_safer.exposure_m > v_much * (select min(r.exposure_m) from unnest(p_routes) as r) then
        return null;
    end if;
    -- Do not suggest a walk that is more isolated than the shortest. Little crime is recorded in the woods, so a long
    -- way through them has a low exposure without being safer.
    if v_safer.isolated_m > (
        select (core.measure_walk(p_city, p_trip, w)).isolated_m from unnest(p_found) as w where w.aversion = 0 limit 1
    ) then
        return null;
    end if;
    return v_safer;
end
$$;

comment on function core.safer_walk(core.cities, core.trip, core.found_walk[], core.offered_walk[]) is
'Returns the most risk-averse walk found if it is worth a mention as much_safer_walk, and otherwise null. It must '
'exceed the detour limit, have at most half the exposure of every offered walk, and be no more isolated than the '
'shortest walk.';
grant execute on function core.safer_walk(core.cities, core.trip, core.found_walk[], core.offered_walk[])
to saferoute_api;
