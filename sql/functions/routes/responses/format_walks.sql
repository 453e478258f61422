create or replace function core.format_walks(
    p_city core.cities, p_offer core.walk_offer, p_guidance jsonb, p_is_brief boolean default false
) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_trip constant core.trip := p_offer.trip;
    v_period constant tstzrange := core.city_data_period(p_city.city_id);
    v_clock constant timestamp := v_trip.depart_at at time zone p_city.time_zone;
    v_last constant core.offered_walk := p_offer.routes[cardinality(p_offer.routes)];
    v_safer constant core.offered_walk := p_offer.safer_walk;
    v_told constant record := core.route_features(p_city, p_offer, p_guidance, p_is_brief);
    v_notice text := 'No source of crime data covers this walk: its risk is unknown.';
begin
    if p_offer.is_risk_known then
        v_notice := core.violence_notice(p_city.city_id, v_last.line);
    end if;
    if not p_city.has_traffic_tags then
        v_notice := nullif(concat_ws(' ', v_notice, core.traffic_notice(p_offer.found_walks, v_last)), '');
    end if;
    return concat(core.unclosed_json_object(json_build_object(
        'type', 'FeatureCollection',
        'city', p_city.name,
        'time_zone', p_city.time_zone,
        'local_time', to_char(v_clock, 'YYYY-MM-DD"T"HH24:MI'),
        'weekday', to_char(v_clock, 'FMDay'),
        'hour', extract(hour from v_clock),
        'is_dark', v_trip.is_dark,
        'data_from', lower(v_period),
        'data_until', upper(v_period),
        'is_data_old', coalesce(core.crime_data_age(v_trip.city_id, upper(v_period)) <> 'recent', false),
        'walking_speed_mps', v_trip.speed_mps,
        'start_distance_m', round(v_trip.from_distance_m::numeric, 1),
        'end_distance_m', round(v_trip.to_distance_m::numeric, 1),
        'is_start_distant', core.is_distant_end(v_trip.from_distance_m),
        'is_end_distant', core.is_distant_end(v_trip.to_distance_m),
        'start_obstacle', v_trip.from_obstacle,
        'end_obstacle', v_trip.to_obstacle,
        'notice', nullif(concat_ws(' ', v_notice, v_trip.needs_notice, core.ends_notice(v_trip), v_told.warnings), ''),
        'much_safer_walk', case when v_safer.best_for is not null then json_build_object(
            'aversion', v_safer.best_for,
            'length_m', round(v_safer.length_m::numeric, 1),
            'duration_s', round((v_safer.length_m / v_trip.speed_mps)::numeric),
            'exposure', round(v_safer.exposure_m::numeric, 1),
            'isolated_m', core.rounded(v_safer.isolated_m, 0.1)) end,
        'max_detour', p_offer.max_detour
    )), ',"features":[', v_told.features, ']', ',"waypoints":' || v_told.waypoints, '}');
end
$$;

comment on function core.format_walks(core.cities, core.walk_offer, jsonb, boolean) is
'Build the response of api.safe_routes, a GeoJSON FeatureCollection as JSON text, from the result of core.choose_walks. It neither searches nor chooses. p_guidance comes from core.guidance_options. A brief response is for /route/v1, which shows neither the geometry nor the steps and risky stretches of a feature.';
grant execute on function core.format_walks(core.cities, core.walk_offer, jsonb, boolean) to saferoute_api;
