create or replace function core.osrm_steps(
    p_segments core.walk_segment[], p_destination point, p_is_last boolean, p_options jsonb, p_words jsonb
) returns jsonb
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_maneuvers constant core.maneuver[] := core.walk_maneuvers(p_segments, p_destination);
    v_goal constant text := case when p_is_last then 'destination' else 'stop' end;
    v_end constant core.walk_segment := p_segments[cardinality(p_segments)];
    -- Append a segment of zero length for the arrival step. The geometry of that step is the last position, repeated.
    v_segments constant core.walk_segment[] := p_segments || (
        v_end.to_at, v_end.to_at, v_end.starts_m + v_end.length_m, 0, v_end.name, v_end.kind, v_end.risk, 0, null, null, null, null,
        v_end.is_fast
    )::core.walk_segment;
    v_this core.maneuver;
    v_next core.maneuver;
    v_own core.walk_segment[];
    v_starts_m float8;
    v_ends_m float8;
    v_distance numeric;
    v_duration numeric;
    v_sums record;
    v_banner text;
    v_step jsonb;
    v_steps jsonb[] := '{}';
begin
    for v_n in 1..cardinality(v_maneuvers) loop
        v_this := v_maneuvers[v_n];
        v_next := v_maneuvers[least(v_n + 1, cardinality(v_maneuvers))];
        v_own := v_segments[v_this.segment:greatest(v_this.segment, v_next.segment - 1)];
        v_starts_m := v_own[1].starts_m;
        v_ends_m := v_segments[v_next.segment].starts_m;
        -- Round the start and the end, not their difference, so that the steps add up exactly to the leg.
        v_distance := core.rounded(v_ends_m, 0.1) - core.rounded(v_starts_m, 0.1);
        v_duration := core.rounded(v_ends_m / core.walking_speed(), 0.1) - core.rounded(v_starts_m / core.walking_speed(), 0.1);
        select
            -- A short known part says nothing about the rest of the step.
            case when 2 * sum(s.length_m) filter (where s.risk is not null) >= sum(s.length_m)
                then sum(s.length_m * s.risk) / nullif(sum(s.length_m) filter (where s.risk is not null), 0) end as risk,
            sum(s.length_m * s.isolation) as isolated_m,
            sum(s.length_m * s.is_fast::integer) as fast_m,
            count(*) filter (where s.crossing <> 'marked') as unmarked_crossings,
            jsonb_agg(core.osrm_intersection(
                s.from_at, core.bearing(v_own[s.ordinality - 1].from_at, s.from_at), core.bearing(s.from_at, s.to_at), s.side_bearings
            )) filter (where s.ordinality > 1 and s.side_bearings is not null) as passed
        into v_sums
        from unnest(v_own) with ordinality as s;

        v_step := jsonb_build_object(
            'name', coalesce(v_this.name, ''),
            'mode', 'walking',
            'driving_side', 'right',
            'distance', v_distance,
            'duration', v_duration,
            'weight', v_duration,
            'risk', core.rounded(v_sums.risk, 0.0001),
            'isolated_m', core.rounded(v_sums.isolated_m, 0.1),
            'fast_road_m', core.rounded(v_sums.fast_m, 0.1),
            'unmarked_crossings', case when v_sums.fast_m is not null then v_sums.unmarked_crossings end,
            'geometry', core.osrm_geometry(core.segments_line(v_own), p_options ->> 'geometries'),
            'maneuver', jsonb_strip_nulls(jsonb_build_object(
                'type', v_this.type,
                'modifier', v_this.modifier,
                'location', core.osrm_position(v_own[1].from_at),
                'bearing_before', core.whole_bearing(v_this.bearing_before),
                'bearing_after', core.whole_bearing(v_this.bearing_after),
                'instruction', core.capitalised(core.maneuver_words(p_words, v_this, 'at ' || v_goal)))),
            'intersections', jsonb_build_array(core.osrm_intersection(
                v_own[1].from_at,
                case when v_this.type <> 'depart' then v_this.bearing_before end,
                case when v_this.type <> 'arrive' then v_this.bearing_after end,
                v_own[1].side_bearings)) || coalesce(v_sums.passed, '[]'));

        if (p_options ->> 'banner_instructions')::boolean then
            v_banner := coalesce(
                case when v_next.type <> 'arrive' and coalesce(v_next.notes_before, v_next.notes_after) is null then v_next.name end,
                core.capitalised(core.maneuver_words(
                    p_words, v_next, case when v_this.type = 'arrive' then 'at ' else 'banner ' end || v_goal)));
            v_step := v_step || jsonb_build_object('bannerInstructions', jsonb_build_array(jsonb_build_object(
                'distanceAlongGeometry', v_distance,
                'primary', jsonb_strip_nulls(jsonb_build_object(
                    'text', v_banner,
                    'type', v_next.type,
                    'modifier', v_next.modifier,
                    'components', jsonb_build_array(jsonb_build_object('type', 'text', 'text', v_banner)))))));
        end if;
        if (p_options ->> 'voice_instructions')::boolean then
            v_step := v_step || jsonb_build_object('voiceInstructions', case when v_this.type = 'arrive' then '[]' else
                core.voice_instructions(
                    p_words, p_options ->> 'voice_units', v_distance, v_ends_m, p_options -> 'warnings',
                    case when v_n = 1 then core.maneuver_words(p_words, v_this, null) end,
                    core.maneuver_words(p_words, v_next, 'near ' || v_goal),
                    core.maneuver_words(p_words, v_next, 'at ' || v_goal),
                    case when v_segments[v_maneuvers[v_n + 2].segment].starts_m < v_ends_m + 40 then
                        core.maneuver_words(p_words, v_maneuvers[v_n + 2], 'near ' || v_goal) end)
            end);
        end if;
        v_steps := v_steps || v_step;
    end loop;
    return to_jsonb(v_steps);
end
$$;

comment on function core.osrm_steps(core.walk_segment[], point, boolean, jsonb, jsonb) is
'Build OSRM''s steps for the segments of one leg. A step''s banners and announcements describe the maneuver at its end. p_options is the result of core.guidance_options plus "warnings", the isolated stretches to announce. p_words holds the phrases of the chosen language.';
revoke all on function core.osrm_steps(core.walk_segment[], point, boolean, jsonb, jsonb) from public;
grant execute on function core.osrm_steps(core.walk_segment[], point, boolean, jsonb, jsonb) to saferoute_api;
