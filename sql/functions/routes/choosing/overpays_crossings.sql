create or replace function core.overpays_crossings(
    p_route core.offered_walk, p_other core.offered_walk, p_is_dark boolean
) returns boolean
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_avoided constant integer := coalesce(cardinality(p_other.unmarked_crossings), 0)
        - coalesce(cardinality(p_route.unmarked_crossings), 0);
    -- This is the 240 m of core.crossing_penalty, unless the caller named an aversion above the usual ones.
    v_crossing_m constant float8 := 20 * greatest(12, p_route.best_for);
    v_excess_m constant float8 := p_route.length_m - p_other.length_m - v_avoided * v_crossing_m;
    v_avoids_forbidden constant boolean := core.forbidden_crossings(p_route.unmarked_crossings)
        < core.forbidden_crossings(p_other.unmarked_crossings);
    v_gain_m float8;
begin
    if v_avoided <= 0 or v_excess_m <= 0 or v_avoids_forbidden then
        return false;
    end if;
    -- The weights are those of core.earns_label, in metres at the highest risk.
    v_gain_m := p_other.exposure_m - p_route.exposure_m
        + 4 * coalesce(p_other.fast_m - p_route.fast_m, 0)
        + 0.1 * coalesce(p_other.carriageway_m - p_route.carriageway_m, 0)
        + coalesce(p_other.step_free_unknown_m - p_route.step_free_unknown_m, 0);
    if p_is_dark then
        v_gain_m := v_gain_m + p_other.isolated_m - p_route.isolated_m
            + coalesce(p_other.quiet_penalty_m - p_route.quiet_penalty_m, 0);
    end if;
    return v_excess_m > p_route.best_for * v_gain_m;
end
$$;

comment on function core.overpays_crossings(core.offered_walk, core.offered_walk, boolean) is
'Returns whether a walk adds over 240 m for each unmarked crossing that it avoids, and gains too little else to pay '
'for the rest. The search finds such walks because core.link_cost assumes that a detour is as risky as the crossing.';
grant execute on function core.overpays_crossings(core.offered_walk, core.offered_walk, boolean) to saferoute_api;
