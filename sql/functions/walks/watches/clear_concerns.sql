create or replace function core.clear_concerns(p_watch core.watches, p_now timestamptz) returns core.watches
language plpgsql volatile parallel unsafe security invoker
as $$
begin
    if p_watch.crossed_at is not null then
        update core.geofences as g set crossed_at = null where g.journey_id = p_watch.journey_id and g.crossed_at is not null;
    end if;
    if p_watch.strayed_at is not null then
        p_watch.is_straying_known := true;
        p_watch.nearest_m := core.metres_apart(p_watch.last_position, st_transform(p_watch.destination_m, 4326));
    end if;
    if p_watch.is_deadline_estimated and p_now < p_watch.starts_at then
        p_watch.expected_at := p_watch.expected_at - (p_watch.starts_at - p_now);
    end if;
    p_watch.starts_at := least(p_watch.starts_at, p_now);
    p_watch.checked_in_at := greatest(p_watch.checked_in_at, p_now);
    p_watch.excused_until := null;
    p_watch.strayed_at := null;
    p_watch.crossed_at := null;
    return p_watch;
end
$$;

comment on function core.clear_concerns(core.watches, timestamptz) is
'Restarts a watch''s timers unless p_now is null, and returns the watch, which the caller must store. The walker''s current deviation from the route and past geofence crossings count as intended, so only a new one leads to a warning.';
grant execute on function core.clear_concerns(core.watches, timestamptz) to saferoute_api, saferoute_tasks;
