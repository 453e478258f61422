create or replace function core.geofences_of(p_watch core.watches) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select coalesce(json_agg(json_build_object(
            'geofence_id', g.geofence_id,
            'kind', g.kind,
            'name', g.name,
            -- Force the outer ring counterclockwise, as RFC 7946 requires.
            'area', st_asgeojson(st_forcepolygonccw(g.area), 6)::json,
            'min_risk', g.min_risk,
            'is_inside', g.is_inside,
            'crossed_at', g.crossed_at
        ) order by g.added_at, g.geofence_id), '[]')
        from core.geofences as g
        where g.journey_id = p_watch.journey_id
    );
end
$$;

comment on function core.geofences_of(core.watches) is 'Returns the geofences of a watched walk in the form shown to its walker, in the order in which they were added.';
grant execute on function core.geofences_of(core.watches) to saferoute_api;
