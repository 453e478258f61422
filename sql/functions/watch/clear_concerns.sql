create or replace function core.clear_concerns(p_watch core.watches, p_now timestamptz) returns core.watches
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    update core.geofences as g set crossed_at = null where g.journey_id = p_watch.journey_id and g.crossed_at is not null;
    update core.watches as w set
        starts_at = least(w.starts_at, p_now),
        checked_in_at = greatest(w.checked_in_at, p_now),
        is_straying_known = w.is_straying_known or w.strayed_at is not null,
        nearest_m = case when w.strayed_at is not null then core.metres_apart(w.last_position, st_transform(w.destination_m, 4326)) else w.nearest_m end,
        excused_until = null,
        strayed_at = null,
        crossed_at = null
    where w.journey_id = p_watch.journey_id
    returning w.* into p_watch;
    return p_watch;
end
$$;

comment on function core.clear_concerns(core.watches, timestamptz) is
'Restarts a watch''s timers unless p_now is null, and returns the watch. The walker''s current deviation from the route and past geofence crossings count as intended, so only a new one leads to a warning.';
grant execute on function core.clear_concerns(core.watches, timestamptz) to saferoute_api, saferoute_tasks;
