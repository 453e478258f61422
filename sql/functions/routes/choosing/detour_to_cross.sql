create or replace function core.detour_to_cross(p_found core.found_walk[], p_route core.offered_walk, p_max_detour float8) returns float8
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_walk constant core.found_walk := core.most_cautious_walk(p_found);
    v_shortest_m constant float8 := (select min(w.length_m) from unnest(p_found) as w where w.aversion = 0);
begin
    if core.forbidden_crossings(core.walk_crossings(v_walk.edge_ids, v_walk.from_fractions, v_walk.to_fractions))
        >= core.forbidden_crossings(p_route.unmarked_crossings) then
        return p_max_detour;
    end if;
    return greatest(p_max_detour, ceil(100 * (v_walk.length_m / v_shortest_m - 1) + 0.01) / 100);
end
$$;

comment on function core.detour_to_cross(core.found_walk[], core.offered_walk, float8) is
'Returns the limit on detours that admits the most cautious walk found, if that walk has fewer crossings at crossing=no than p_route. Otherwise it returns p_max_detour.';
grant execute on function core.detour_to_cross(core.found_walk[], core.offered_walk, float8) to saferoute_api;
