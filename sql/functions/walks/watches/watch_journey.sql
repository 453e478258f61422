create or replace function core.watch_journey(
    p_user_id uuid,
    p_journey_id uuid,
    p_starts_at timestamptz,
    p_expected_at timestamptz,
    p_check_in_every interval,
    p_silence_after interval,
    p_grace interval,
    p_battery_floor real,
    p_route text,
    p_deviation_m real,
    p_now timestamptz,
    p_tell_arrival boolean default false,
    p_still_after interval default null,
    p_speed_mps float8 default null,
    p_omitted text[] default '{}'
) returns json
language plpgsql volatile parallel unsafe security invoker
as $$
declare
    v_journey core.journeys;
    v_old core.watches;
    v_new core.watches;
    v_is_first boolean;
begin
    perform core.lock_walker(p_user_id);
    v_journey := core.own_journey(p_user_id, p_journey_id);
    if v_journey.ended_at is not null then
        perform core.fail('SR095', format('journey %s', p_journey_id));
    end if;
    -- A start that has passed while the call waited on the phone means now.
    if p_starts_at between p_now - interval '24 hours' and p_now - interval '10 minutes' then
        p_starts_at := p_now;
    end if;
    select w.* into v_old from core.watches as w
    where w.journey_id = p_journey_id and w.user_id = p_user_id
    for no key update;
    v_is_first := not found;
    if v_is_first then
        v_old := core.planned_watch(v_journey, p_now);
    elsif v_old.state = 'ended' then
        perform core.fail('SR095', format('journey %s', p_journey_id));
    end if;

    v_new := v_old;
    if v_old.state = 'planned' then
        v_new.starts_at := coalesce(p_starts_at, v_old.starts_at);
    end if;
    if 'check_in_every' <> all(p_omitted) then
        v_new.check_in_every := p_check_in_every;
    end if;
    if 'silence_after' <> all(p_omitted) then
        v_new.silence_after := p_silence_after;
    end if;
    if 'battery_floor' <> all(p_omitted) then
        v_new.battery_floor := p_battery_floor;
    end if;
    if 'grace' <> all(p_omitted) then
        v_new.grace := p_grace;
    end if;
    v_new.stated_pace_mps := coalesce(p_speed_mps, v_old.stated_pace_mps);
    v_new.tell_arrival := coalesce(p_tell_arrival, v_old.tell_arrival);
    if 'route' <> all(p_omitted) then
        v_new := core.with_route(v_new, v_journey, p_route);
    elsif v_old.last_seq = 0 then
        v_new := core.with_route(v_new, v_journey, null);
    end if;
    v_new := core.with_route_checks(v_new, v_old.route is not null, p_deviation_m, p_still_after, p_omitted);
    v_new := core.with_deadline(v_old, v_new, p_expected_at, 'expected_at' <> all(p_omitted), p_now);
    if v_old.last_seq > 0 and v_new::text is not distinct from v_old::text then
        return core.watch_summary(v_old);
    end if;
    perform core.check_watch_settings(v_old, v_new, p_now);

    if v_old.last_seq > 0 then
        v_new := core.note_journey_event(
            v_new, case when v_new.expected_at is distinct from v_old.expected_at then 'eta' else 'settings' end,
            null, 'settings', null, p_now
        );
    else
        v_new := core.note_journey_event(v_new, 'state', null, 'watched', null, p_now);
        if v_new.starts_at <= p_now then
            v_new := (core.with_watch_event(v_new, 'started', p_now)).watch;
        end if;
    end if;
    v_new := core.settle_watch(v_new, 'settings', p_now);
    if not v_is_first then
        return core.watch_summary(core.store_watch(v_new));
    end if;
    insert into core.watches (
        journey_id, user_id, state, reason, state_since, starts_at,
        expected_at, check_in_every, silence_after, still_after, grace,
        battery_floor, tell_arrival, deviation_m, route, route_m, destination_m,
        door_m, building_m, start_m, checkpoints_m, last_leg,
        last_seq, told_eta, next_look_at, stated_pace_mps, is_deadline_estimated,
        is_deviation_named, is_still_after_named
    ) values (
        p_journey_id, p_user_id, v_new.state, v_new.reason, v_new.state_since, v_new.starts_at,
        v_new.expected_at, v_new.check_in_every, v_new.silence_after, v_new.still_after, v_new.grace,
        v_new.battery_floor, v_new.tell_arrival, v_new.deviation_m, v_new.route, v_new.route_m, v_new.destination_m,
        v_new.door_m, v_new.building_m, v_new.start_m, v_new.checkpoints_m, v_new.last_leg,
        v_new.last_seq, v_new.told_eta, v_new.next_look_at, v_new.stated_pace_mps, v_new.is_deadline_estimated,
        v_new.is_deviation_named, v_new.is_still_after_named
    );
    return core.watch_summary(v_new);
end
$$;

comment on function core.watch_journey(
    uuid, uuid, timestamptz, timestamptz, interval, interval, interval, real, text, real, timestamptz, boolean, interval,
    float8, text[]
) is
'Starts watching a walk, or changes its watch. The arguments that p_omitted names are ignored, as are a null start, '
'pace and p_tell_arrival. Those settings stay as they are, which for a new watch is as core.planned_watch sets them. '
'Idempotent. Raises SR095 if the walk has ended.';
grant execute on function core.watch_journey(
    uuid, uuid, timestamptz, timestamptz, interval, interval, interval, real, text, real, timestamptz, boolean, interval,
    float8, text[]
) to saferoute_api;
