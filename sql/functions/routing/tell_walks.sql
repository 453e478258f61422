create or replace function core.tell_walks(
    p_trip core.trip, p_found core.found_walk[], p_aversions float8[], p_max_detour float8, p_guidance jsonb
) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_city constant core.cities := (select c from core.cities as c where c.city_id = p_trip.city_id);
    v_period constant tstzrange := core.city_data_period(p_trip.city_id);
    v_clock constant timestamp := p_trip.depart_at at time zone v_city.time_zone;
    v_trip core.trip := p_trip;
    v_found core.found_walk[] := p_found;
    v_routes core.offered_walk[] := core.routes_of(v_city, p_trip, p_found, p_aversions, p_max_detour);
    v_max_detour float8 := p_max_detour;
    v_longest_m float8;
    v_stretches json[];
    v_isolated record;
    v_safer json;
    v_notice text;
    v_warnings text[] := '{}';
    v_is_known boolean;
    v_is_risky boolean;
    v_features json[] := '{}';
    v_answer json;
begin
    if v_trip.is_dark is not true then
        for v_n in 1..cardinality(v_routes) loop
            v_longest_m := greatest(v_longest_m, v_routes[v_n].length_m);
        end loop;
        -- Check for darkness again with the real length, because the search used an estimate. Repeat the search if a
        -- walk turns out to end after sunset.
        v_trip.is_dark := core.is_dark(st_startpoint(v_routes[1].line), v_trip.depart_at, v_longest_m);
        if v_trip.is_dark then
            v_found := core.find_walks(v_trip, p_aversions, p_max_detour);
            v_routes := core.routes_of(v_city, v_trip, v_found, p_aversions, p_max_detour);
        end if;
    end if;
    -- The usual limit on detours must not lead anybody across a road at crossing=no.
    if p_max_detour = core.usual_detour() and core.forbidden_crossings(v_routes[cardinality(v_routes)].unmarked_crossings) > 0 then
        v_max_detour := core.detour_to_cross(v_found, v_routes[cardinality(v_routes)], p_max_detour);
        v_routes := core.routes_of(v_city, v_trip, v_found, p_aversions, v_max_detour);
    end if;
    for v_n in 1..cardinality(v_routes) loop
        v_is_known := v_is_known or core.has_known_risk(v_routes[v_n]);
        v_is_risky := v_is_risky or v_routes[v_n].risky_legs is not null;
    end loop;
    if v_is_known is not true then
        v_routes := core.routes_without_risk(v_city, v_trip, v_found, p_aversions, v_max_detour);
        v_notice := 'No source of crime data covers this walk: its risk is unknown.';
    else
        v_notice := core.violence_notice(p_trip.city_id, v_routes[cardinality(v_routes)].line);
        if p_max_detour is not null then
            v_safer := core.safer_walk(v_trip, v_found, v_routes);
        end if;
    end if;
    if not v_city.has_traffic_tags then
        v_notice := nullif(concat_ws(' ', v_notice, core.traffic_notice(v_found, v_routes[cardinality(v_routes)])), '');
    end if;
    -- Skip this query if no walk has a risky stretch. That is the usual case, and the query is just as slow when it
    -- finds nothing.
    if v_is_risky then
        v_stretches := core.risky_stretches(v_routes);
    end if;
    for v_n in 1..cardinality(v_routes) loop
        v_isolated := core.isolated_stretches(v_routes[v_n].isolated_legs, v_routes[v_n].isolated_m, v_trip.is_dark);
        v_warnings[v_n] := core.walk_warning(v_routes[v_n], v_isolated.summary);
        if v_trip.is_dark and v_n = cardinality(v_routes) and v_isolated.summary is not null then
            v_warnings[v_n] := concat_ws(' ', v_warnings[v_n], core.way_round(v_trip, v_found, v_routes[v_n]));
        end if;
        v_features[v_n] := core.route_feature(
            v_routes[v_n], case when v_routes[1].aversions[1] = 0 then v_routes[1] end, coalesce(v_stretches[v_n], '[]'),
            v_isolated.stretches, v_warnings[v_n]);
    end loop;
    v_answer := json_build_object(
        'type', 'FeatureCollection',
        'city', v_city.name,
        'time_zone', v_city.time_zone,
        'local_time', to_char(v_clock, 'YYYY-MM-DD"T"HH24:MI'),
        'weekday', to_char(v_clock, 'FMDay'),
        'hour', extract(hour from v_clock),
        'is_dark', v_trip.is_dark,
        'data_from', lower(v_period),
        'data_until', upper(v_period),
        'walking_speed_mps', core.walking_speed(),
        'start_distance_m', round(p_trip.from_distance_m::numeric, 1),
        'end_distance_m', round(p_trip.to_distance_m::numeric, 1),
        -- core.with_guidance chooses the walks to return, and then adds their warnings itself.
        'notice', case when p_guidance is null then nullif(array_to_string(array_prepend(v_notice, v_warnings), ' '), '') else v_notice end,
        'max_detour', v_max_detour,
        'much_safer_walk', v_safer,
        'features', v_features);
    return case when p_guidance is null then v_answer else core.with_guidance(v_answer, v_trip, v_found, p_guidance) end;
end
$$;

comment on function core.tell_walks(core.trip, core.found_walk[], float8[], float8, jsonb) is
'Build the response of api.safe_routes, a GeoJSON FeatureCollection, from a trip and the walks found for it. p_guidance comes from core.guidance_options.';
revoke all on function core.tell_walks(core.trip, core.found_walk[], float8[], float8, jsonb) from public;
grant execute on function core.tell_walks(core.trip, core.found_walk[], float8[], float8, jsonb) to saferoute_api;
