create or replace function core.osrm_steps(
    p_segments core.walk_segment[], p_ends geometry[], p_maneuvers core.maneuver[], p_goal text, p_options jsonb, p_words jsonb,
    p_speed_mps float8
) returns text
language plpgsql stable parallel safe security invoker
as $$
declare
    -- A maneuver that follows within this distance is announced together with the one before it.
    v_soon_m constant float8 := 40;
    v_count constant integer := cardinality(p_maneuvers);
    v_form constant text := p_options ->> 'geometries';
    v_has_banners constant boolean := p_options ->> 'banner_instructions' = 'true';
    v_has_voice constant boolean := p_options ->> 'voice_instructions' = 'true';
    v_has_details constant boolean := p_options ->> 'details' is distinct from 'false';
    v_arrived constant text := core.maneuver_words(p_words, p_maneuvers[v_count], 'at ' || p_goal);
    v_segment core.walk_segment := p_segments[cardinality(p_segments)];
    v_clauses text[];
    v_this core.maneuver;
    v_next core.maneuver;
    v_at point;
    v_last integer;
    v_starts_m numeric;
    v_starts_s numeric;
    v_ends_m numeric := core.rounded(p_segments[1].starts_m, 0.1);
    v_ends_s numeric := core.rounded(p_segments[1].starts_m / p_speed_mps, 0.1);
    v_until_m float8;
    v_known_m float8;
    v_exposure_m float8;
    v_risk numeric;
    v_level float8;
    v_isolated_m float8;
    v_fast_m float8;
    v_unmarked integer;
    v_in integer;
    v_out integer;
    v_bearings integer[];
    v_intersections text;
    v_line geometry;
    v_banner_clause text;
    v_banner json;
    v_steps text[];
begin
    -- Append a segment of zero length for the arrival step. The geometry of that step is the last position, repeated.
    p_segments := p_segments || core.empty_segment(v_segment.to_at, v_segment.starts_m + v_segment.length_m, null, null, v_segment.is_fast);
    p_ends := p_ends || p_ends[cardinality(p_ends):];
    for v_n in 1..v_count loop
        v_clauses[v_n] := core.maneuver_words(p_words, p_maneuvers[v_n], 'near ' || p_goal);
    end loop;

    for v_n in 1..v_count loop
        v_this := p_maneuvers[v_n];
        v_next := p_maneuvers[least(v_n + 1, v_count)];
        v_last := greatest(v_this.segment, v_next.segment - 1);
        v_known_m := 0;
        v_exposure_m := 0;
        v_isolated_m := 0;
        v_fast_m := null;
        v_unmarked := 0;
        v_intersections := null;
        for v_own in v_this.segment..v_last loop
            v_segment := p_segments[v_own];
            if v_segment.risk is not null then
                v_known_m := v_known_m + v_segment.length_m;
                v_exposure_m := v_exposure_m + v_segment.length_m * v_segment.risk;
            end if;
            -- Most segments add nothing to these sums.
            if v_fast_m is null or v_segment.isolation <> 0 or v_segment.is_fast or v_segment.crossing is not null then
                v_isolated_m := v_isolated_m + v_segment.length_m * v_segment.isolation;
                v_fast_m := coalesce(coalesce(v_fast_m, 0) + v_segment.length_m * v_segment.is_fast::integer, v_fast_m);
                if v_segment.crossing in ('unmarked', 'forbidden') then
                    v_unmarked := v_unmarked + 1;
                end if;
            end if;
            continue when not v_has_details or v_segment.side_bearings is null and v_own > v_this.segment;
            v_in := core.whole_bearing(
                180 + case when v_own > v_this.segment then p_segments[v_own - 1].bearing when v_n > 1 then v_this.bearing_before end);
            v_out := core.whole_bearing(case when v_own > v_this.segment then v_segment.bearing when v_n < v_count then v_this.bearing_after end);
            v_bearings := core.with_bearing(v_segment.side_bearings, coalesce(v_in, v_out));
            v_bearings := core.with_bearing(v_bearings, coalesce(v_out, v_in));
            v_intersections := coalesce(v_intersections || ',', '') || core.osrm_intersection(v_segment.from_at, v_bearings, v_in, v_out);
        end loop;

        -- Round the start and the end, not their difference, so that the steps add up exactly to the leg.
        v_until_m := p_segments[v_next.segment].starts_m;
        v_starts_m := v_ends_m;
        v_starts_s := v_ends_s;
        v_ends_m := core.rounded(v_until_m, 0.1);
        v_ends_s := core.rounded(v_until_m / p_speed_mps, 0.1);
        v_at := p_segments[v_this.segment].from_at;
        if v_has_details then
            v_line := st_makeline(array[st_point(v_at[0], v_at[1], 4326)] || p_ends[v_this.segment:v_last]);
        end if;
        if v_has_banners then
            v_banner_clause := case v_count - v_n
                when 0 then v_arrived
                when 1 then core.maneuver_words(p_words, v_next, 'banner ' || p_goal)
                else v_clauses[v_n + 1]
            end;
            v_banner := to_json(coalesce(
                case when v_next.type not in ('arrive', 'roundabout left', 'roundabout right')
                    and coalesce(v_next.notes_before, v_next.notes_after) is null then v_next.name end,
                core.capitalised(v_banner_clause)));
        end if;
        -- A short known part says nothing about the rest of the step.
        v_risk := case when v_known_m > 0 and 2 * v_known_m >= v_until_m - p_segments[v_this.segment].starts_m
            then core.rounded(v_exposure_m / v_known_m, 0.0001) end;
        v_level := v_risk; -- This cast goes through text, and core.risk_level would repeat it.
        v_steps[v_n] := concat(
            '{"name":', to_json(coalesce(v_this.name, '')),
            ',"mode":"walking","driving_side":"right","distance":', v_ends_m - v_starts_m,
            ',"duration":', v_ends_s - v_starts_s,
            ',"weight":', v_ends_s - v_starts_s,
            ',"risk":', coalesce(v_risk::text, 'null'),
            ',"risk_level":"', core.risk_level(v_level), '"',
            ',"isolated_m":', core.rounded(v_isolated_m, 0.1),
            ',"fast_road_m":', coalesce(core.rounded(v_fast_m, 0.1)::text, 'null'),
            ',"unmarked_crossings":', case when v_fast_m is null then 'null' else v_unmarked::text end,
            ',"geometry":', case when v_has_details then core.osrm_geometry(v_line, v_form)::text else '""' end,
            ',"maneuver":', core.osrm_maneuver(v_this, v_at, case when v_n = v_count then v_arrived else v_clauses[v_n] end),
            ',"intersections":[', v_intersections, ']',
            ',"bannerInstructions":' || case when v_has_banners then core.banner_instructions(v_next, v_banner, v_ends_m - v_starts_m) end,
            ',"voiceInstructions":' || case when not v_has_voice then null when v_n = v_count then '[]' else core.voice_instructions(
                p_words, p_options, v_ends_m - v_starts_m, v_ends_m,
                case when v_n = 1 then v_clauses[1] end,
                v_clauses[v_n + 1],
                case when v_n = v_count - 1 then v_arrived else v_clauses[v_n + 1] end,
                case when p_segments[p_maneuvers[v_n + 2].segment].starts_m < v_until_m + v_soon_m then v_clauses[v_n + 2] end) end,
            '}');
    end loop;
    return '[' || array_to_string(v_steps, ',') || ']';
end
$$;

comment on function core.osrm_steps(core.walk_segment[], geometry[], core.maneuver[], text, jsonb, jsonb, float8) is
'Build OSRM''s steps for the segments of one leg, as JSON text. A step''s banners and announcements describe the maneuver at its end. p_ends holds the end of each segment, and p_goal is "stop" or "destination". p_options is the result of core.guidance_options plus "warnings", the isolated stretches to announce. p_words holds the phrases of the chosen language.';
grant execute on function core.osrm_steps(
    core.walk_segment[], geometry[], core.maneuver[], text, jsonb, jsonb, float8
) to saferoute_api;
