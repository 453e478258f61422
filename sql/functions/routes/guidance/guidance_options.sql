create or replace function core.guidance_options(p_guidance json, p_stops geometry[]) returns jsonb
language plpgsql stable strict parallel safe security invoker
as $$
declare
    -- Each option has a pattern for its values, and the words for them in an error message.
    v_rules constant jsonb := '{
        "profile": ["safest|balanced|shortest", "safest, balanced or shortest"],
        "alternatives": ["true|false|[0-9]{1,3}", "true, false or a number"],
        "guided": ["all|safest", "all or safest"],
        "details": ["true|false", "true or false"],
        "steps": ["true|false", "true or false"],
        "banner_instructions": ["true|false", "true or false"],
        "voice_instructions": ["true|false", "true or false"],
        "voice_units": ["metric|imperial", "metric or imperial"],
        "language": ["[a-zA-Z]{2,3}([-_][a-zA-Z0-9]{1,8}){0,4}", "a language tag such as de or pt-BR"],
        "geometries": ["polyline|polyline6|geojson", "polyline, polyline6 or geojson"],
        "overview": ["simplified|full|false", "simplified, full or false"],
        "annotations": [
            "true|false|((distance|duration|speed|weight|risk|isolation|congestion)(,(?=.)|$)){1,10}",
            "true, false, or some of distance,duration,speed,weight,risk,isolation,congestion"],
        "waypoints": ["[0-9](;[0-9]){1,9}", "the numbers of the positions that begin or end a leg, such as 0;2"]}';
    v_options jsonb := '{
        "alternatives": "true", "steps": "true", "banner_instructions": "true", "voice_instructions": "true",
        "voice_units": "metric", "language": "en", "geometries": "geojson", "overview": "full", "annotations": "true"}';
    v_given text[] := '{}';
    v_language text;
    v_stops float8[];
    v_option record;
    v_waypoints integer[];
begin
    if p_guidance::jsonb in ('null', 'false') then
        return null;
    elsif p_guidance::jsonb = 'true' then
        p_guidance := '{}';
    elsif json_typeof(p_guidance) <> 'object' then
        perform core.fail('SR179', 'guidance must be true, false or an object of options.');
    end if;

    for v_option in select g.key, g.value from jsonb_each_text(p_guidance::jsonb) as g loop
        if not v_rules ? v_option.key then
            perform core.fail('SR179', format('There is no option %s.', to_json(left(v_option.key, 50))));
        elsif v_option.value !~ ('^(' || (v_rules -> v_option.key ->> 0) || ')$') then
            perform core.fail('SR179', format('%s: send %s.', v_option.key, v_rules -> v_option.key ->> 1));
        elsif v_option.value is not null then
            v_given := v_given || v_option.key || v_option.value;
        end if;
    end loop;
    v_options := v_options || jsonb_object(v_given);

    for v_n in 1..cardinality(p_stops) loop
        v_waypoints[v_n] := v_n - 1;
        v_stops := v_stops || array[[st_x(p_stops[v_n]), st_y(p_stops[v_n])]];
    end loop;
    if v_options ->> 'waypoints' is not null then
        v_waypoints := string_to_array(v_options ->> 'waypoints', ';')::integer[];
        if v_waypoints[1] <> 0 or v_waypoints[cardinality(v_waypoints)] <> cardinality(p_stops) - 1
            or v_waypoints <> array(select distinct w from unnest(v_waypoints) as w order by w) then
            perform core.fail('SR179', 'waypoints: send ascending numbers that begin with 0 and end with that of the last position.');
        end if;
    end if;
    -- Apps send the phone's language. Fall back to English, which is more useful than an error.
    v_language := lower(split_part(replace(v_options ->> 'language', '_', '-'), '-', 1));
    if v_language <> 'en' then
        v_language := coalesce((select p.language from core.guidance_phrases as p where p.language = v_language and p.phrase = 'depart'), 'en');
    end if;
    return v_options || jsonb_build_object(
        'alternatives', case v_options ->> 'alternatives'
            when 'true' then 999 when 'false' then 0 else (v_options ->> 'alternatives')::integer end,
        'annotations', string_to_array(case v_options ->> 'annotations'
            when 'true' then 'distance,duration,speed,weight,risk,isolation' when 'false' then ''
            else v_options ->> 'annotations' end, ','),
        'language', v_language,
        'waypoints', v_waypoints,
        'stops', v_stops);
end
$$;

comment on function core.guidance_options(json, geometry[]) is
'Validate the guidance argument of api.safe_routes, fill in its defaults and add the requested stops (EPSG:4326). Returns null if no guidance is wanted. Values may be text, as in a query string. Raises SR179 for an unknown option or value.';
grant execute on function core.guidance_options(json, geometry[]) to saferoute_api;
