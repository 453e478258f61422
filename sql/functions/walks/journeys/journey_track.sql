create or replace function core.journey_track(p_user_id uuid, p_journey_id uuid) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_journey core.journeys := core.own_journey(p_user_id, p_journey_id);
    v_track record;
begin
    select
        count(*) as points,
        min(p.recorded_at) filter (where p.is_likely) as since,
        max(p.recorded_at) filter (where p.is_likely) as until,
        json_agg(p.recorded_at) filter (where p.is_likely) as times,
        coalesce(json_agg(p.recorded_at) filter (where not p.is_likely), '[]') as left_out,
        st_makeline(p.geom) filter (where p.is_likely) as line
    into v_track
    from core.judged_points(v_journey) as p;
    if v_track.line is null then
        perform core.fail('SR021', format('journey %s', p_journey_id));
    end if;
    if json_array_length(v_track.times) = 1 then
        -- A LineString needs two positions, so repeat the only one.
        v_track.line := st_addpoint(v_track.line, st_startpoint(v_track.line));
        v_track.times := json_build_array(v_track.since, v_track.since);
    end if;
    return json_build_object(
        'type', 'Feature',
        'geometry', st_asgeojson(v_track.line, 7)::json,
        'properties', jsonb_build_object(
            'points', v_track.points,
            'length_m', round(st_length(v_track.line::geography)::numeric, 1),
            'first_point_at', v_track.since,
            'last_point_at', v_track.until,
            'duration_s', extract(epoch from v_track.until - v_track.since),
            'times', v_track.times,
            'left_out', v_track.left_out
        ) || core.journey_summary(v_journey)::jsonb
    );
end
$$;

comment on function core.journey_track(uuid, uuid) is
'Returns the track of the user''s own journey as a GeoJSON Feature, with its length (metres on the spheroid) and the time of each position. left_out lists the times of positions that are too inaccurate or impossible. Raises SR021 if there is no valid position.';
grant execute on function core.journey_track(uuid, uuid) to saferoute_api;
