create or replace function core.route_feature(
    p_offer core.walk_offer, p_number integer, p_risky_stretches json, p_isolated_stretches json, p_warning text,
    p_more_properties text, p_is_brief boolean, p_needs core.needs_report
) returns text
language plpgsql stable parallel safe security invoker
as $$
declare
    v_route constant core.offered_walk := p_offer.routes[p_number];
    v_shortest constant core.offered_walk := case when p_offer.routes[1].aversions[1] = 0 then p_offer.routes[1] end;
    -- She may go on to her door from a closure, which must not make her late.
    v_closed_m constant float8 := case
        when (p_offer.trip).closed_end_edge is null then 0 else (p_offer.trip).to_distance_m
    end;
begin
    return concat(
        '{"type":"Feature","geometry":',
        -- The tolerance (0.1 mm) also removes vertices that differ only by the projection's rounding errors.
        case when p_is_brief then 'null' else st_asgeojson(st_removerepeatedpoints(v_route.line, 1e-9), 6) end,
        ',"properties":', core.unclosed_json_object(json_build_object(
            'label', core.route_label(v_route),
            'warning', p_warning,
            'cautions', case
                when not p_is_brief then p_needs.cautions || core.route_cautions(v_route, v_shortest, p_risky_stretches)
            end,
            'advantages', core.route_advantages(v_route, v_shortest),
            'advantages_over_previous', core.route_advantages(v_route, p_offer.routes[p_number - 1]),
            'aversion', v_route.aversions[1],
            'aversions', v_route.aversions,
            'best_for', v_route.best_for,
            'length_m', core.rounded(v_route.length_m, 0.1),
            'duration_s', round((v_route.length_m / (p_offer.trip).speed_mps)::numeric),
            'allowed_s', core.allowed_seconds((v_route.length_m + v_closed_m) / (p_offer.trip).speed_mps),
            'exposure', round(v_route.exposure_m::numeric, 1),
            'risk', case when core.has_known_risk(v_route) then
                round(coalesce(v_route.exposure_m / nullif(v_route.length_m, 0), v_route.turns[1].risk)::numeric, 4) end,
            'length_diff_m', round((v_route.length_m - v_shortest.length_m)::numeric, 1),
            'exposure_diff', round((v_route.exposure_m - v_shortest.exposure_m)::numeric, 1),
            'proven_optimal', true,
            'covered_share', round(coalesce(
                v_route.known_m / nullif(v_route.length_m, 0), v_route.begins_known::integer)::numeric, 4),
            'lit_m', round(v_route.lit_m::numeric, 1),
            'unlit_m', round(v_route.unlit_m::numeric, 1),
            'light_unknown_m', core.rounded(v_route.length_m - v_route.lit_m - v_route.unlit_m, 0.1),
            'isolated_m', core.rounded(v_route.isolated_m, 0.1),
            'isolated_stretches', p_isolated_stretches,
            'fast_road_m', core.rounded(v_route.fast_m, 0.1),
            'unmarked_crossings', case when v_route.fast_m is not null then coalesce(cardinality(v_route.unmarked_crossings), 0) end,
            'forbidden_crossings', case
                when v_route.unmarked_crossings <> '{}' then core.forbidden_crossings(v_route.unmarked_crossings)
                when v_route.fast_m is not null then 0
            end,
            'step_free_unknown_m', p_needs.step_free_unknown_m,
            'keep_away_m', p_needs.keep_away_m,
            'method', 'least sum of length * (1 + aversion * (risk + penalties for traffic, and for isolation after dark)): what Dijkstra''s algorithm finds over the whole city')),
        ',"steps":', case when p_is_brief then 'null' else core.route_steps(v_route) end,
        ',"risky_stretches":', p_risky_stretches,
        p_more_properties, '}}');
end
$$;

comment on function core.route_feature(
    core.walk_offer, integer, json, json, text, text, boolean, core.needs_report
) is
'Returns the GeoJSON feature of an offer''s route number p_number as JSON text, with coordinates to 6 decimals (0.1 m). length_diff_m and exposure_diff are relative to the shortest walk, and null if that is not offered. p_more_properties is JSON text, with a comma before each member. A brief feature has no geometry and no steps.';
grant execute on function core.route_feature(
    core.walk_offer, integer, json, json, text, text, boolean, core.needs_report
) to saferoute_api;
