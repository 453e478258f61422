create or replace function core.needs_all_routes(
    p_trip core.trip, p_found core.found_walk[], p_routes core.offered_walk[]
) returns boolean
language plpgsql stable parallel safe security invoker
as $$
declare
    v_route core.offered_walk;
    v_shortest_exposure_m constant float8 := case
        when p_routes[1].aversions[1] = 0 then p_routes[1].exposure_m
        else (select min((core.walk_exposure(w, p_trip)).exposure_m) from unnest(p_found) as w
            where w.aversion = 0)
    end;
begin
    foreach v_route in array p_routes loop
        if v_route.exposure_m > v_shortest_exposure_m or core.is_isolation_notable(v_route.off_street_m) then
            return true;
        end if;
    end loop;
    return not core.has_known_risk(p_routes[1]) or core.safer_walk(p_trip, p_found, p_routes) is not null;
end
$$;

comment on function core.needs_all_routes(core.trip, core.found_walk[], core.offered_walk[]) is
'Returns whether an answer that shows one walk depends on the walks that p_routes leaves out. It does if a walk may '
'fail core.earns_label, if only the others may have crime data, or if a much safer walk is compared with each of '
'them.';
grant execute on function core.needs_all_routes(core.trip, core.found_walk[], core.offered_walk[]) to saferoute_api;
