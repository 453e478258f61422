create or replace function core.needless_detour(
    p_routes core.offered_walk[], p_is_dark boolean, p_has_usual_aversions boolean
) returns float8
language plpgsql immutable parallel safe security invoker
as $$
begin
    for v_n in 2..cardinality(p_routes) loop
        if p_routes[1].aversions[1] = 0 and not core.earns_label(p_routes[v_n], p_routes[1], p_is_dark) then
            return p_routes[v_n].best_for;
        end if;
        for v_shorter in 1..v_n - 1 loop
            if core.overpays_crossings(p_routes[v_n], p_routes[v_shorter], p_is_dark) then
                return p_routes[v_n].best_for;
            end if;
        end loop;
        continue when p_has_usual_aversions is not true;
        if core.route_advantages(p_routes[v_n], p_routes[1]) = '{}' then
            return p_routes[v_n].best_for;
        end if;
        continue when v_n = 2;
        if core.route_advantages(p_routes[v_n], p_routes[v_n - 1]) = '{}'
            or not core.earns_label(p_routes[v_n], p_routes[v_n - 1], p_is_dark) then
            return p_routes[v_n].best_for;
        end if;
    end loop;
    return null;
end
$$;

comment on function core.needless_detour(core.offered_walk[], boolean, boolean) is
'Returns the best_for of the first walk that is not worth offering, or null. A detour must pass core.earns_label '
'against the shortest walk. With the usual aversions, it must also pass it against the walk before, and have '
'core.route_advantages over both. A walk is also needless if it core.overpays_crossings against a shorter one.';
grant execute on function core.needless_detour(core.offered_walk[], boolean, boolean) to saferoute_api;
