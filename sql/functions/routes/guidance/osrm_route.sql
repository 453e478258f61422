create or replace function core.osrm_route(
    p_trip core.trip, p_route core.offered_walk, p_stops point[], p_options jsonb, p_words jsonb
) returns text
language plpgsql stable parallel safe security invoker
as $$
declare
    v_walk constant record := core.walk_segments(p_route.pieces, p_route.crossings);
    v_start constant geometry := st_setsrid(v_walk.points[1]::geometry, 4326);
    v_line geometry := st_makeline(array[v_start] || v_walk.ends);
    v_walked integer := 0;
    v_walked_m float8 := 0;
    v_leg_start integer := 1;
    v_own core.walk_segment[];
    v_points point[];
    v_metres float8[];
    v_ends geometry[];
    v_corners geometry[];
    v_steps text := '[]';
    v_legs text;
    v_duration numeric;
begin
    for v_n in 2..cardinality(p_stops) loop
        -- Find the segment at which the route reaches this stop: of the segments after the previous stop, the one whose
        -- end is nearest. All distances under 5 cm count as equal, so that the first visit wins if the route passes the
        -- stop twice.
        if v_n = cardinality(p_stops) then
            v_walked := cardinality(v_walk.segments);
        elsif core.metres_apart(p_stops[v_n - 1]::geometry, p_stops[v_n]::geometry) > 0.001 then
            v_walked := coalesce((
                select s.ordinality from unnest(v_walk.segments) with ordinality as s
                where s.ordinality > v_walked
                order by greatest(core.metres_apart(s.to_at::geometry, p_stops[v_n]::geometry), 0.05), s.ordinality
                limit 1), v_walked);
        end if;
        continue when not p_options -> 'waypoints' @> to_jsonb(v_n - 1);
        v_own := v_walk.segments[v_leg_start:v_walked];
        v_points := v_walk.points[v_leg_start:v_walked + 1];
        v_metres := v_walk.metres[v_leg_start:v_walked + 1];
        v_ends := v_walk.ends[v_leg_start:v_walked];
        if cardinality(v_own) = 0 then
            v_points := array[p_stops[v_n], p_stops[v_n]];
            v_metres := array[v_walked_m, v_walked_m];
            v_ends := array[st_setsrid(p_stops[v_n]::geometry, 4326)];
            v_own := array(
                select core.empty_segment(p_stops[v_n], v_walked_m, e.name, e.highway, false)
                from core.road_edges as e
                where e.edge_id = p_trip.edge_ids[v_n]);
        end if;
        if p_options ->> 'steps' = 'true' then
            v_steps := core.osrm_steps(
                v_own, v_ends,
                core.leg_maneuvers(v_own, v_points, v_metres, core.requested_stop(p_options, v_n), v_line),
                case when v_n = cardinality(p_stops) then 'destination' else 'stop' end, p_options, p_words, p_trip.speed_mps);
        end if;
        v_legs := coalesce(v_legs || ',', '') || core.osrm_leg(v_own, v_steps, p_options -> 'annotations', p_trip.speed_mps);
        v_corners := coalesce(v_corners, array[st_setsrid(v_points[1]::geometry, 4326)]) || v_ends;
        v_walked_m := v_metres[cardinality(v_metres)];
        v_leg_start := v_walked + 1;
    end loop;

    -- The overview has a segment for each annotation, so a leg of no length repeats its position.
    if cardinality(v_corners) > v_walked + 1 then
        v_line := st_makeline(v_corners);
    end if;
    if p_options ->> 'overview' = 'simplified' then
        v_line := st_simplify(v_line, 0.00002, true);  -- The tolerance is about 2 m.
    end if;
    v_duration := core.rounded(v_walked_m / p_trip.speed_mps, 0.1);
    return concat(
        '{"distance":', core.rounded(v_walked_m, 0.1), ',"duration":', v_duration, ',"weight":', v_duration,
        ',"weight_name":"duration","voiceLocale":', p_options -> 'language', ',"legs":[', v_legs, ']',
        ',"geometry":' || case when p_options ->> 'overview' <> 'false' then core.osrm_geometry(v_line, p_options ->> 'geometries') end, '}');
end
$$;

comment on function core.osrm_route(core.trip, core.offered_walk, point[], jsonb, jsonb) is
'Build OSRM''s Route object for a walk, as JSON text. p_stops are the trip''s start, stops and destination, snapped to the streets. See core.osrm_steps for p_options and p_words.';
grant execute on function core.osrm_route(core.trip, core.offered_walk, point[], jsonb, jsonb) to saferoute_api;
