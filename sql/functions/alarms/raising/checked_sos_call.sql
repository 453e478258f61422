create or replace function core.checked_sos_call(
    p_call core.alerts, p_lon float8, p_lat float8, p_left_out text[]
) returns table (call core.alerts, position_from text, left_out text[])
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_point core.journey_points;
begin
    call := p_call;
    -- left_out names the arguments that were ignored. Limit the number and length of those names, because the app can
    -- send arguments with any names.
    left_out := array(select left(n, 63) from unnest(p_left_out) as n where n <> '' limit 20);
    if p_call.journey_id is not null then
        select j.journey_id into call.journey_id
        from core.journeys as j
        where j.journey_id = p_call.journey_id and j.user_id = p_call.user_id and j.erasing_since is null;
        if not found then
            left_out := array_append(left_out, 'journey_id');
        end if;
    end if;
    if call.journey_id is null then
        select j.journey_id into call.journey_id
        from core.journeys as j
        -- num_nonnulls rules out the index of all open walks, which looks empty after a quiet hour.
        where j.user_id = p_call.user_id and num_nonnulls(j.erasing_since, j.ended_at) = 0
            and j.started_at > now() - interval '1 day'
        -- Prefer a walk that has started to one that is only planned.
        order by j.started_at > p_call.raised_at, j.started_at desc
        limit 1;
    end if;
    call.time_zone := core.known_time_zone(p_call.time_zone);
    if call.time_zone is null then
        if p_call.time_zone <> 'UTC' then
            left_out := array_append(left_out, 'time_zone');
        end if;
        select j.time_zone into call.time_zone from core.journeys as j where j.journey_id = call.journey_id;
    end if;
    if not p_call.pressed_at <@ core.accepted_times(p_call.raised_at) then
        call.pressed_at := null;
        left_out := array_append(left_out, 'raised_at');
    end if;
    -- Ignore a position with a negative accuracy, which is how phones report that they have no GPS fix.
    if core.is_place(p_lon, p_lat) and coalesce(p_call.accuracy_m, 0) >= 0
        and not core.is_swapped_in_walk(call.journey_id, p_lon, p_lat)
    then
        call.geom := st_setsrid(st_makepoint(p_lon, p_lat), 4326);
        if not p_call.position_at <@ core.accepted_times(p_call.raised_at) then
            call.position_at := null;
            left_out := array_append(left_out, 'position_at');
        end if;
        call.position_at := least(coalesce(call.position_at, call.pressed_at), call.raised_at);
        position_from := 'app';
        if p_call.accuracy_m >= 'infinity' then
            call.accuracy_m := null;
            left_out := array_append(left_out, 'accuracy_m');
        end if;
    else
        if p_lon = 0 and p_lat = 0 then
            left_out := left_out || '{lon,lat}'::text [];
        elsif p_lon is not null or p_lat is not null then
            left_out := array_append(left_out, 'position');
        end if;
        if call.journey_id is not null then
            v_point := core.last_position(p_call.user_id, call.journey_id);
        end if;
        call.geom := v_point.geom;
        call.position_at := v_point.recorded_at;
        call.accuracy_m := v_point.accuracy_m;
        position_from := case when v_point.geom is not null then 'journey' end;
    end if;
    if length(p_call.message) > 1000 then
        left_out := array_append(left_out, 'end of message');
    end if;
    call.message := nullif(btrim(left(p_call.message, 1000)), '');
    return next;
end
$$;
comment on function core.checked_sos_call(core.alerts, float8, float8, text[]) is
'Validates an SOS call, and returns it without its unusable arguments, whose names are appended to p_left_out. It drops another user''s journey, an invalid position, an unknown time zone, a time more than 29 days ago or 10 minutes ahead, and message text beyond 1,000 characters. A call without a journey gets the user''s current journey, and a call without a position or a time zone gets that of its journey.';
grant execute on function core.checked_sos_call(core.alerts, float8, float8, text[]) to saferoute_api, saferoute_tasks;
