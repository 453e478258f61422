create or replace function core.osrm_route(
    p_trip core.trip, p_walk core.found_walk, p_stops point[], p_options jsonb, p_words jsonb
) returns jsonb
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_segments constant core.walk_segment[] := core.walk_segments(p_trip, p_walk);
    v_walked integer := 0;
    v_walked_m float8 := 0;
    v_leg_start integer := 1;
    v_own core.walk_segment[];
    v_all core.walk_segment[] := '{}';
    v_legs jsonb[] := '{}';
    v_line geometry;
    v_route jsonb;
begin
    for v_n in 2..cardinality(p_stops) loop
        -- Find the segment at which the route reaches this stop: of the segments after the previous stop, the one whose
        -- end is nearest. All distances under 5 cm count as equal, so that the first visit wins if the route passes the
        -- stop twice.
        if v_n = cardinality(p_stops) then
            v_walked := cardinality(v_segments);
        elsif core.metres_apart(p_stops[v_n - 1]::geometry, p_stops[v_n]::geometry) > 0.001 then
            v_walked := coalesce((
                select s.ordinality from unnest(v_segments) with ordinality as s
                where s.ordinality > v_walked
                order by greatest(core.metres_apart(s.to_at::geometry, p_stops[v_n]::geometry), 0.05), s.ordinality
                limit 1), v_walked);
        end if;
        continue when not p_options -> 'waypoints' @> to_jsonb(v_n - 1);
        v_own := v_segments[v_leg_start:v_walked];
        if cardinality(v_own) = 0 then
            v_own := array(
                select (p_stops[v_n], p_stops[v_n], v_walked_m, 0, e.name, e.highway, null, 0, null, null, null, null, false)::core.walk_segment
                from core.road_edges as e
                where e.edge_id = p_trip.edge_ids[v_n]);
        end if;
        v_legs := v_legs || core.osrm_leg(
            v_own, point((p_options -> 'stops' -> v_n - 1 ->> 0)::float8, (p_options -> 'stops' -> v_n - 1 ->> 1)::float8),
            v_n = cardinality(p_stops), p_options, p_words);
        v_all := v_all || v_own;
        v_walked_m := v_own[cardinality(v_own)].starts_m + v_own[cardinality(v_own)].length_m;
        v_leg_start := v_walked + 1;
    end loop;

    v_route := jsonb_build_object(
        'distance', core.rounded(v_walked_m, 0.1),
        'duration', core.rounded(v_walked_m / core.walking_speed(), 0.1),
        'weight', core.rounded(v_walked_m / core.walking_speed(), 0.1),
        'weight_name', 'duration',
        'voiceLocale', p_options ->> 'language',
        'legs', v_legs);
    if p_options ->> 'overview' = 'false' then
        return v_route;
    end if;
    v_line := core.segments_line(v_all);
    if p_options ->> 'overview' = 'simplified' then
        v_line := st_simplify(v_line, 0.00002, true);  -- The tolerance is about 2 m.
    end if;
    return v_route || jsonb_build_object('geometry', core.osrm_geometry(v_line, p_options ->> 'geometries'));
end
$$;

comment on function core.osrm_route(core.trip, core.found_walk, point[], jsonb, jsonb) is
'Build OSRM''s Route object for a walk. p_stops are the trip''s start, stops and destination, snapped to the streets. See core.osrm_steps for p_options and p_words.';
revoke all on function core.osrm_route(core.trip, core.found_walk, point[], jsonb, jsonb) from public;
grant execute on function core.osrm_route(core.trip, core.found_walk, point[], jsonb, jsonb) to saferoute_api;
