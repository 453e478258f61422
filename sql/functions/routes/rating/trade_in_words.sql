create or replace function core.trade_in_words(p_route core.offered_walk, p_shortest core.offered_walk) returns text
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_gains constant text[] := core.route_advantages(p_route, p_shortest);
    v_fast_m constant float8 := 10 * round((p_shortest.fast_m - p_route.fast_m) / 10);
    v_carriageway_m constant float8 := 10 * round((p_shortest.carriageway_m - p_route.carriageway_m) / 10);
    v_gap constant text := core.exposure_gap(p_shortest.exposure_m, p_route.exposure_m);
begin
    return concat(
        'passes ',
        case
            when v_gap = 'negligible' then 'slightly '
            when v_gap = 'clear' and core.has_reliable_risk(p_route) and p_shortest.exposure_m >= 10
                and p_route.risk_verdict is distinct from 'too few crimes'
                then round(100 * (p_route.exposure_m / p_shortest.exposure_m - 1)) || ' % '
        end,
        'more reported crime than the shortest',
        ' in order to avoid ' || nullif(concat_ws(' and ',
            case when 'less_isolation' = any(v_gains)
                then 10 * round((p_shortest.isolated_m - p_route.isolated_m) / 10) || ' m of isolated ways' end,
            case
                when v_fast_m > 0 then v_fast_m || ' m of fast road'
                when v_carriageway_m > 0 then v_carriageway_m || ' m on the carriageway'
            end,
            case when core.crossing_danger(p_route) < core.crossing_danger(p_shortest)
                then 'unmarked crossings of main roads' end,
            case when 'more_step_free' = any(v_gains) then 'ways that may not be step-free' end
        ), ''));
end
$$;

comment on function core.trade_in_words(core.offered_walk, core.offered_walk) is
'Returns a clause that names both sides of the trade, for a walk with more exposure than the shortest.';
grant execute on function core.trade_in_words(core.offered_walk, core.offered_walk) to saferoute_api;
