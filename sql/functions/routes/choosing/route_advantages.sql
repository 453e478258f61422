create or replace function core.route_advantages(p_route core.offered_walk, p_shortest core.offered_walk) returns text[]
language plpgsql immutable parallel safe security invoker
as $$
declare
    -- A walk with more exposure names smaller gains too, because they are the reason for offering it.
    v_trade_m constant float8 := case when core.has_more_exposure(p_route, p_shortest) then 30 end;
    v_isolated_m constant float8 := p_shortest.isolated_m - p_route.isolated_m;
    v_road_m constant float8 := greatest(
        p_shortest.fast_m - p_route.fast_m, p_shortest.carriageway_m - p_route.carriageway_m);
    v_gap constant text := core.exposure_gap(p_route.exposure_m, p_shortest.exposure_m);
begin
    return array_remove(array[
        case
            when not (core.has_reliable_risk(p_route) and core.has_reliable_risk(p_shortest)) then null
            when v_gap = 'clear' and p_route.risk_verdict is distinct from 'too few crimes' then 'less_crime'
            when v_gap in ('clear', 'small') then 'slightly_less_crime'
        end,
        case when core.is_isolation_notable(v_isolated_m) or v_isolated_m >= v_trade_m then 'less_isolation' end,
        case
            when core.follows_fast_road(v_road_m) or v_road_m >= v_trade_m then 'less_traffic'
            when core.crossing_danger(p_route) < core.crossing_danger(p_shortest) then 'less_traffic'
        end
    ], null);
end
$$;

comment on function core.route_advantages(core.offered_walk, core.offered_walk) is
'Returns in what a walk is better than the shortest one, as keywords for apps to translate.';
grant execute on function core.route_advantages(core.offered_walk, core.offered_walk) to saferoute_api;
