create or replace function core.walk_facts(p_user_id uuid, p_journey_id uuid, p_with_map boolean) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_journey core.journeys := core.own_journey(p_user_id, p_journey_id);
    v_city core.cities;
    v_srid integer;
    v_track record;
    v_path geometry;
    v_map json;
begin
    select
        count(*) as points,
        min(p.recorded_at) as since,
        max(p.recorded_at) as until,
        json_agg(json_build_array(st_x(p.geom), st_y(p.geom), p.recorded_at) order by p.recorded_at) as positions,
        st_makeline(p.geom order by p.recorded_at) as line
    into v_track
    from core.walk_points(v_journey) as p;
    if v_track.points = 0 then
        perform core.fail('SR021', format('journey %s', p_journey_id));
    elsif v_track.points = 1 then
        -- A line needs two points, so repeat the walk's only position.
        v_track.line := st_addpoint(v_track.line, st_startpoint(v_track.line));
    end if;
    v_city := core.place_at(v_journey.origin);
    v_srid := coalesce(v_city.utm_srid, core.utm_srid(v_journey.origin));
    if p_with_map then
        -- Simplify the track by 2 m. That is below the accuracy of GPS, and removes nine in ten positions.
        v_path := st_simplify(st_transform(v_track.line, v_srid), 2, true);
        v_map := core.walk_map(v_city, v_path, v_track.since);
    end if;
    return json_build_object(
        'journey', core.journey_summary(v_journey),
        'city', v_city.name,
        'time_zone', coalesce(v_city.time_zone, 'UTC'),
        'points', v_track.points,
        'first_point_at', v_track.since,
        'last_point_at', v_track.until,
        'length_m', round(st_length(v_track.line::geography)::numeric, 1),
        'positions', v_track.positions,
        'happenings', (
            select json_agg(json_build_object(
                'at', h.at, 'until', h.until, 'what', h.what, 'state', h.state, 'reason', h.reason, 'is_drill', h.is_drill,
                'lon', st_x(h.geom), 'lat', st_y(h.geom),
                'x', st_x(m.m) - (v_map ->> 'west')::float8, 'y', (v_map ->> 'south')::float8 - st_y(m.m)
            ))
            from core.walk_timeline(v_journey, v_srid) as h cross join lateral st_transform(h.geom, v_srid) as m (m)
        ),
        'alerts', core.walk_alerts(v_journey),
        'data_from', lower(core.city_data_period(v_city.city_id)),
        'data_until', upper(core.city_data_period(v_city.city_id)),
        'map', v_map
    );
end
$$;

comment on function core.walk_facts(uuid, uuid, boolean) is
'Returns the data for the report of a user''s own walk: positions as [lon, lat, time], length in metres, events (x and y are map coordinates), alerts, and the map if p_with_map. Raises SR002 if the journey is not the user''s, and SR021 if it has no positions.';
grant execute on function core.walk_facts(uuid, uuid, boolean) to saferoute_tasks;
