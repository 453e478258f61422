create or replace function core.osrm_leg(
    p_segments core.walk_segment[], p_steps text, p_annotations jsonb, p_speed_mps float8
) returns text
language plpgsql stable parallel safe security invoker
as $$
declare
    v_end constant core.walk_segment := p_segments[cardinality(p_segments)];
    v_starts_m constant float8 := p_segments[1].starts_m;
    v_ends_m constant float8 := v_end.starts_m + v_end.length_m;
    v_duration constant numeric := core.rounded(v_ends_m / p_speed_mps, 0.1) - core.rounded(v_starts_m / p_speed_mps, 0.1);
    v_names text[] := '{}';
    v_lengths_m float8[];
    v_first integer := 1;
    v_at integer;
    v_longest integer[];
    v_summary text;
    v_annotation text;
begin
    for v_n in 1..cardinality(p_segments) loop
        continue when v_n < cardinality(p_segments) and p_segments[v_n].name is not distinct from p_segments[v_n + 1].name;
        if p_segments[v_n].name is not null then
            v_at := coalesce(array_position(v_names, p_segments[v_n].name), cardinality(v_names) + 1);
            v_names[v_at] := p_segments[v_n].name;
            v_lengths_m[v_at] := coalesce(v_lengths_m[v_at], 0) + coalesce(p_segments[v_n + 1].starts_m, v_ends_m) - p_segments[v_first].starts_m;
        end if;
        v_first := v_n + 1;
    end loop;
    -- The summary names the two longest streets, in walking order. Replace < and >, because Leaflet Routing Machine
    -- puts this text into the page as HTML, and anybody can name a street in OpenStreetMap.
    v_longest := array(select n from generate_subscripts(v_names, 1) as n order by v_lengths_m[n] desc, v_names[n] limit 2);
    if v_longest[1] > v_longest[2] then
        v_longest := array[v_longest[2], v_longest[1]];
    end if;
    v_summary := translate(concat_ws(', ', v_names[v_longest[1]], v_names[v_longest[2]]), '<>', '‹›');
    if p_annotations <> '[]' then
        select json_object_agg(a.key, a.value)::text into v_annotation
        from json_each((
            select json_build_object(
                'distance', array_agg(core.rounded(s.length_m, 0.01)),
                'duration', array_agg(core.rounded(s.length_m / p_speed_mps, 0.01)),
                'weight', array_agg(core.rounded(s.length_m / p_speed_mps, 0.01)),
                'speed', array_agg(p_speed_mps),
                'risk', array_agg(core.rounded(s.risk, 0.0001)),
                'isolation', array_agg(core.rounded(s.isolation, 0.01)),
                -- Offer a dummy congestion value, because Mapbox's and MapLibre's SDKs request it by default.
                'congestion', array_agg('unknown'::text))
            from unnest(p_segments) as s
        )) as a
        where p_annotations ? a.key;
    end if;
    return concat(
        '{"distance":', core.rounded(v_ends_m, 0.1) - core.rounded(v_starts_m, 0.1), ',"duration":', v_duration, ',"weight":', v_duration,
        ',"summary":', to_json(v_summary), ',"steps":', p_steps, ',"annotation":' || v_annotation, '}');
end
$$;

comment on function core.osrm_leg(core.walk_segment[], text, jsonb, float8) is
'Builds OSRM''s RouteLeg for the segments from one stop to the next, as JSON text. p_steps comes from core.osrm_steps, and p_annotations lists the annotations to include.';
grant execute on function core.osrm_leg(core.walk_segment[], text, jsonb, float8) to saferoute_api;
