create or replace function core.format_walks(
    p_trip core.trip, p_found core.found_walk[], p_aversions float8[], p_max_detour float8, p_guidance jsonb,
    p_is_brief boolean default false
) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_city constant core.cities := (select c from core.cities as c where c.city_id = p_trip.city_id);
    v_period constant tstzrange := core.city_data_period(p_trip.city_id);
    v_clock constant timestamp := p_trip.depart_at at time zone v_city.time_zone;
    v_trip core.trip := p_trip;
    v_found core.found_walk[] := p_found;
    v_is_guided constant boolean := p_guidance is not null;
    v_routes core.offered_walk[] := core.routes_of(v_city, p_trip, p_found, p_aversions, p_max_detour, v_is_guided);
    v_max_detour float8 := p_max_detour;
    v_longest_m float8;
    v_unearned float8[];
    v_safer json;
    v_notice text;
    v_is_known boolean;
    v_told record;
begin
    if v_trip.is_dark is not true then
        for v_n in 1..cardinality(v_routes) loop
            v_longest_m := greatest(v_longest_m, v_routes[v_n].length_m);
        end loop;
        -- Check for darkness again with the real length, because the search used an estimate. Repeat the search if a
        -- walk turns out to end after sunset. For a detour of 30 km, that takes seconds and can fail with 503.
        v_trip.is_dark := core.is_dark(
            st_startpoint(v_routes[1].line), v_trip.depart_at, core.walk_duration(v_longest_m, p_trip.speed_mps));
        if v_trip.is_dark then
            v_found := core.find_walks(v_trip, p_aversions, p_max_detour);
            v_routes := core.routes_of(v_city, v_trip, v_found, p_aversions, p_max_detour, v_is_guided);
        end if;
    end if;
    -- The usual limit on detours must not lead anybody across a road at crossing=no.
    if p_max_detour = core.usual_detour() and core.forbidden_crossings(v_routes[cardinality(v_routes)].unmarked_crossings) > 0 then
        v_max_detour := core.detour_to_cross(v_found, v_routes[cardinality(v_routes)], p_max_detour);
        v_routes := core.routes_of(v_city, v_trip, v_found, p_aversions, v_max_detour, v_is_guided);
    end if;
    -- A walk that does not earn its label gives way to that of a lower aversion, like a walk that is too long.
    while p_max_detour is not null loop
        v_unearned := core.unearned_aversions(v_routes, v_trip.is_dark);
        exit when v_unearned is null;
        v_found := array(select w from unnest(v_found) as w where w.aversion <> all(v_unearned));
        v_routes := core.routes_of(v_city, v_trip, v_found, p_aversions, v_max_detour, v_is_guided);
    end loop;
    for v_n in 1..cardinality(v_routes) loop
        v_is_known := v_is_known or core.has_known_risk(v_routes[v_n]);
    end loop;
    if v_is_known is not true then
        if not exists (select from unnest(v_found) as f where f.aversion = 0) then
            v_found := v_found || core.find_walk(v_trip, 0);
        end if;
        v_routes := core.routes_without_risk(v_city, v_trip, v_found, v_routes, p_aversions, v_max_detour, v_is_guided);
        v_notice := 'No source of crime data covers this walk: its risk is unknown.';
    else
        v_notice := core.violence_notice(p_trip.city_id, v_routes[cardinality(v_routes)].line);
        if p_max_detour is not null and v_routes[1].risk_verdict is distinct from 'chance' then
            v_safer := core.safer_walk(v_trip, v_found, v_routes);
        end if;
    end if;
    if not v_city.has_traffic_tags then
        v_notice := nullif(concat_ws(' ', v_notice, core.traffic_notice(v_found, v_routes[cardinality(v_routes)])), '');
    end if;
    v_told := core.route_features(v_city, v_trip, v_found, v_routes, p_guidance, p_is_brief);
    return concat(core.unclosed_json_object(json_build_object(
        'type', 'FeatureCollection',
        'city', v_city.name,
        'time_zone', v_city.time_zone,
        'local_time', to_char(v_clock, 'YYYY-MM-DD"T"HH24:MI'),
        'weekday', to_char(v_clock, 'FMDay'),
        'hour', extract(hour from v_clock),
        'is_dark', v_trip.is_dark,
        'data_from', lower(v_period),
        'data_until', upper(v_period),
        -- Police publish a month or two late, which is no reason for a warning.
        'is_data_old', coalesce(upper(v_period) < now() - interval '180 days', false)
            and not core.has_made_up_crimes(p_trip.city_id),
        'walking_speed_mps', p_trip.speed_mps,
        'start_distance_m', round(p_trip.from_distance_m::numeric, 1),
        'end_distance_m', round(p_trip.to_distance_m::numeric, 1),
        'is_start_distant', core.is_distant_end(p_trip.from_distance_m),
        'is_end_distant', core.is_distant_end(p_trip.to_distance_m),
        'start_obstacle', p_trip.from_obstacle,
        'end_obstacle', p_trip.to_obstacle,
        'notice', nullif(concat_ws(' ', v_notice, p_trip.needs_notice, core.ends_notice(p_trip), v_told.warnings), ''),
        'much_safer_walk', v_safer,
        'max_detour', v_max_detour
    )), ',"features":[', v_told.features, ']', ',"waypoints":' || v_told.waypoints, '}');
end
$$;

comment on function core.format_walks(core.trip, core.found_walk[], float8[], float8, jsonb, boolean) is
'Build the response of api.safe_routes, a GeoJSON FeatureCollection as JSON text, from a trip and the walks found for it. p_guidance comes from core.guidance_options. A brief response is for /route/v1, which shows neither the geometry nor the steps and risky stretches of a feature.';
grant execute on function core.format_walks(core.trip, core.found_walk[], float8[], float8, jsonb, boolean) to saferoute_api;
