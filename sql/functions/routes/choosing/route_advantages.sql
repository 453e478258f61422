create or replace function core.route_advantages(p_route core.offered_walk, p_other core.offered_walk) returns text[]
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_least_m constant float8 := 30;
    v_added_m constant float8 := p_route.length_m - p_other.length_m;
    -- A sidewalk is worth only a short detour, because anybody who can climb a kerb may use the one beside her.
    v_counts_sidewalk constant boolean := v_added_m <= 100 or p_route.step_free_unknown_m is not null;
    -- core.quiet_penalty is 0.05 on a path behind buildings, so these are metres of such paths.
    v_quiet_m constant float8 := (p_other.quiet_penalty_m - p_route.quiet_penalty_m) / 0.05;
    v_gap constant text := core.exposure_gap(p_route.exposure_m, p_other.exposure_m);
begin
    return array_remove(array[
        case
            when not (core.has_reliable_risk(p_route) and core.has_reliable_risk(p_other)) then null
            when v_gap = 'clear' and p_route.risk_verdict is distinct from 'too few crimes' then 'less_crime'
            when v_gap in ('clear', 'small') then 'slightly_less_crime'
        end,
        case when p_other.isolated_m - p_route.isolated_m >= v_least_m then 'less_isolation' end,
        case when v_quiet_m >= greatest(200, 4 * v_added_m) then 'more_company' end,
        case
            when p_other.fast_m - p_route.fast_m >= v_least_m then 'less_traffic'
            when p_other.carriageway_m - p_route.carriageway_m >= v_least_m and v_counts_sidewalk then 'less_traffic'
            -- More fast road can outweigh a crossing. It has the same weight as in core.earns_label.
            when core.crossing_danger(p_route) + 4 * greatest(p_route.fast_m - p_other.fast_m, 0)
                < core.crossing_danger(p_other) then 'less_traffic'
        end,
        case when p_other.step_free_unknown_m - p_route.step_free_unknown_m >= v_least_m then 'more_step_free' end
    ], null);
end
$$;

comment on function core.route_advantages(core.offered_walk, core.offered_walk) is
'Returns the real advantages of a walk over another, as keywords for apps to translate. Walks that differ by less '
'count as nearly equal.';
grant execute on function core.route_advantages(core.offered_walk, core.offered_walk) to saferoute_api;
