create or replace function core.adopt_origin(p_journey core.journeys, p_points json) returns core.journeys
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    update core.journeys as j set origin = f.place, cell = st_geohash(f.place, 5)
    from (
        select st_point(p.lon, p.lat, 4326) as place
        from core.readable_points(p_points) as r
        cross join lateral core.read_points(r.readable) as p
        where core.is_place(p.lon, p.lat) and core.position_quality(p.accuracy_m) <> 'invalid'
        order by p.recorded_at
        limit 1
    ) as f
    where j.journey_id = p_journey.journey_id and not core.is_place(st_x(j.origin), st_y(j.origin));
    return core.own_journey(p_journey.user_id, p_journey.journey_id);
end
$$;

comment on function core.adopt_origin(core.journeys, json) is
'Replaces the origin of a journey that was started at 0,0 (no GPS fix yet) with the first valid position of this batch, and returns the journey. Without this, every real position would be quarantined as too far from the start.';
grant execute on function core.adopt_origin(core.journeys, json) to saferoute_api;
