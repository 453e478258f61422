create or replace function core.earns_label(p_route core.offered_walk, p_other core.offered_walk, p_is_dark boolean)
returns boolean
language plpgsql immutable parallel safe security invoker
as $$
declare
    -- A metre of fast road counts with the highest penalty that such a road can have.
    v_avoided_m constant float8 := p_other.isolated_m - p_route.isolated_m
        + 4 * coalesce(p_other.fast_m - p_route.fast_m, 0)
        + 0.1 * coalesce(p_other.carriageway_m - p_route.carriageway_m, 0)
        + coalesce(p_other.step_free_unknown_m - p_route.step_free_unknown_m, 0)
        + core.crossing_danger(p_other) - core.crossing_danger(p_route);
begin
    -- An avoided metre is worth an exposure of 1 if it is isolated or may not be step-free, and 0.1 if it is on a
    -- carriageway beside a sidewalk.
    if core.has_more_exposure(p_route, p_other) then
        return v_avoided_m >= p_route.exposure_m - p_other.exposure_m
            and core.route_advantages(p_route, p_other) <> '{}';
    elsif p_is_dark and core.has_known_risk(p_route) and v_avoided_m < 0 then
        return not core.is_isolation_notable(p_route.off_street_m - p_other.off_street_m);
    end if;
    return true;
end
$$;

comment on function core.earns_label(core.offered_walk, core.offered_walk, boolean) is
'Returns whether a detour may be offered as safer than a shorter walk. If it has more exposure, the other dangers '
'that it avoids must outweigh that. After dark, less crime is no reason to leave the streets for a park.';
grant execute on function core.earns_label(core.offered_walk, core.offered_walk, boolean) to saferoute_api;
