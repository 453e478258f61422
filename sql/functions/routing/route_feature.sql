create or replace function core.route_feature(
    p_route core.route, p_shortest core.route, p_risky_stretches json
) returns json
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return json_build_object(
        'type', 'Feature',
        'geometry', core.legs_geometry(p_route.legs),
        'properties', json_build_object(
            'label', core.route_label(p_route),
            'aversion', p_route.aversions[1],
            'aversions', p_route.aversions,
            'best_for', p_route.best_for,
            'length_m', core.rounded(p_route.length_m, 0.1),
            'duration_s', round((p_route.length_m / core.walking_speed())::numeric),
            'exposure', round(p_route.exposure_m::numeric, 1),
            'risk', round(coalesce(p_route.exposure_m / nullif(p_route.length_m, 0), p_route.legs[1].risk)::numeric, 4),
            'length_diff_m', round((p_route.length_m - p_shortest.length_m)::numeric, 1),
            'exposure_diff', round((p_route.exposure_m - p_shortest.exposure_m)::numeric, 1),
            'proven_optimal', p_route.proven_optimal,
            'covered_share', round(coalesce(
                p_route.known_m / nullif(p_route.length_m, 0), p_route.legs[1].is_known::integer)::numeric, 4),
            'lit_m', round(p_route.lit_m::numeric, 1),
            'unlit_m', round(p_route.unlit_m::numeric, 1),
            'method', 'least sum of length * (1 + aversion * risk): what Dijkstra''s algorithm finds over the whole city',
            'steps', core.route_steps(p_route),
            'risky_stretches', p_risky_stretches));
end
$$;

comment on function core.route_feature(core.route, core.route, json) is
'The GeoJSON feature of a route; its differences are to p_shortest, and null where that is null.';
revoke all on function core.route_feature(core.route, core.route, json) from public;
grant execute on function core.route_feature(core.route, core.route, json) to saferoute_api;
