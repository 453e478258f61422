create or replace function core.remove_geofence(p_user_id uuid, p_journey_id uuid, p_geofence_id uuid) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches := core.own_watch(p_user_id, p_journey_id);
begin
    delete from core.geofences as g
    where g.journey_id = p_journey_id and g.user_id = p_user_id and g.geofence_id = p_geofence_id;
    perform ops.record_revocation(
        'geofences', jsonb_build_object('journey_id', p_journey_id, 'geofence_id', p_geofence_id, 'user_id', p_user_id)
    );
    v_watch.crossed_at := (select min(g.crossed_at) from core.geofences as g where g.journey_id = p_journey_id);
    return core.geofences_of(core.store_watch(core.settle_watch(v_watch, 'settings', clock_timestamp())));
end
$$;

comment on function core.remove_geofence(uuid, uuid, uuid) is
'Removes a geofence from a watched walk and returns the remaining ones. An unknown id is not an error.';
grant execute on function core.remove_geofence(uuid, uuid, uuid) to saferoute_api;
