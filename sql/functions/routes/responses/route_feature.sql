create or replace function core.route_feature(
    p_route core.offered_walk, p_shortest core.offered_walk, p_risky_stretches json, p_isolated_stretches json, p_warning text,
    p_guidance text, p_is_brief boolean, p_speed_mps float8, p_needs core.needs_report
) returns text
language plpgsql stable parallel safe security invoker
as $$
begin
    return concat(
        '{"type":"Feature","geometry":',
        -- The tolerance (0.1 mm) also removes vertices that differ only by the projection's rounding errors.
        case when p_is_brief then 'null' else st_asgeojson(st_removerepeatedpoints(p_route.line, 1e-9), 6) end,
        ',"properties":', core.unclosed_json_object(json_build_object(
            'label', core.route_label(p_route),
            'warning', p_warning,
            'cautions', case
                when not p_is_brief then p_needs.cautions || core.route_cautions(p_route, p_shortest, p_risky_stretches)
            end,
            'advantages', core.route_advantages(p_route, p_shortest),
            'aversion', p_route.aversions[1],
            'aversions', p_route.aversions,
            'best_for', p_route.best_for,
            'length_m', core.rounded(p_route.length_m, 0.1),
            'duration_s', round((p_route.length_m / p_speed_mps)::numeric),
            'exposure', round(p_route.exposure_m::numeric, 1),
            'risk', case when core.has_known_risk(p_route) then
                round(coalesce(p_route.exposure_m / nullif(p_route.length_m, 0), p_route.turns[1].risk)::numeric, 4) end,
            'length_diff_m', round((p_route.length_m - p_shortest.length_m)::numeric, 1),
            'exposure_diff', round((p_route.exposure_m - p_shortest.exposure_m)::numeric, 1),
            'proven_optimal', true,
            'covered_share', round(coalesce(
                p_route.known_m / nullif(p_route.length_m, 0), p_route.begins_known::integer)::numeric, 4),
            'lit_m', round(p_route.lit_m::numeric, 1),
            'unlit_m', round(p_route.unlit_m::numeric, 1),
            'light_unknown_m', core.rounded(p_route.length_m - p_route.lit_m - p_route.unlit_m, 0.1),
            'isolated_m', core.rounded(p_route.isolated_m, 0.1),
            'isolated_stretches', p_isolated_stretches,
            'fast_road_m', core.rounded(p_route.fast_m, 0.1),
            'unmarked_crossings', case when p_route.fast_m is not null then coalesce(cardinality(p_route.unmarked_crossings), 0) end,
            'forbidden_crossings', case
                when p_route.unmarked_crossings <> '{}' then core.forbidden_crossings(p_route.unmarked_crossings)
                when p_route.fast_m is not null then 0
            end,
            'step_free_unknown_m', p_needs.step_free_unknown_m,
            'keep_away_m', p_needs.keep_away_m,
            'method', 'least sum of length * (1 + aversion * (risk + penalties for traffic, and for isolation after dark)): what Dijkstra''s algorithm finds over the whole city')),
        ',"steps":', case when p_is_brief then 'null' else core.route_steps(p_route) end,
        ',"risky_stretches":', p_risky_stretches,
        ',"guidance":' || p_guidance, '}}');
end
$$;

comment on function core.route_feature(
    core.offered_walk, core.offered_walk, json, json, text, text, boolean, float8, core.needs_report
) is
'Returns the GeoJSON feature of a route as JSON text, with coordinates to 6 decimals (0.1 m). length_diff_m and exposure_diff are relative to p_shortest, and null if that is null. p_guidance comes from core.osrm_route, or is null. A brief feature has no geometry and no steps.';
grant execute on function core.route_feature(
    core.offered_walk, core.offered_walk, json, json, text, text, boolean, float8, core.needs_report
) to saferoute_api;
