create or replace function core.apply_points_to_watch(
    p_watch core.watches, p_geofences core.geofences[], p_points core.journey_points[], p_now timestamptz
) returns core.watches
language plpgsql volatile parallel unsafe security invoker
as $$
declare
    v_points core.journey_points [] := p_points;
    v_followed record;
    v_watch core.watches;
begin
    -- Do not evaluate positions that were recorded before the watch began. They only show that the phone is still
    -- sending, so they only update heard_at.
    if p_points[1].recorded_at < p_watch.starts_at then
        -- A walk that she has started again began with its first watch. That matters if her phone's clock is slow.
        v_points := array(
            select p from unnest(p_points) as p
            where p.recorded_at >= p_watch.starts_at or p.recorded_at >= p_watch.starts_at - interval '10 minutes'
                and p.recorded_at >= (select min(t.starts_at) from core.twin_watches(p_watch) as t)
        );
    end if;
    v_points := core.flag_implausible_points(p_watch.last_position, p_watch.located_at, v_points);
    v_followed := core.follow_points(p_watch, v_points);
    v_watch := v_followed.watch;
    v_watch.heard_at := p_points[cardinality(p_points)].recorded_at;
    if p_watch.located_at is null and v_watch.located_at is not null
        and p_watch.is_deadline_estimated and p_watch.start_m is null and p_watch.state = 'active'
    then
        -- The walk began without a position, so this is the first to show how far she has to go.
        v_watch.expected_at := core.estimated_deadline(v_watch, false, p_now);
        v_watch := core.note_journey_event(v_watch, 'eta', null, 'estimate', null, p_now);
    end if;
    if v_watch.located_at > p_watch.located_at and core.watch_stage(v_watch) = 'at_door' then
        -- She may be passing her door, which her next positions will show.
        v_watch.answer_by := greatest(v_watch.answer_by, least(p_now + interval '90 seconds', v_watch.state_since + interval '5 minutes'));
    end if;
    if p_geofences is not null then
        v_watch := core.cross_geofences(v_watch, p_geofences, v_points, p_now);
    end if;
    if not v_watch.is_battery_low and v_watch.battery_pct < v_watch.battery_floor then
        v_watch.is_battery_low := true;
        v_watch := core.note_journey_event(
            v_watch, 'battery_low', null, null, jsonb_build_object('battery_pct', v_watch.battery_pct), p_now
        );
    elsif v_watch.is_battery_low and coalesce(v_watch.battery_pct >= v_watch.battery_floor + 5, true) then
        v_watch.is_battery_low := false;
        v_watch := core.note_journey_event(
            v_watch, 'battery_ok', null, null, jsonb_build_object('battery_pct', v_watch.battery_pct), p_now
        );
    end if;
    if v_followed.has_arrived and not core.shows_open_alert(v_watch.user_id, null) then
        -- An arrival would close the walk's share links and make apps stop sending, so an open alert holds it back.
        return core.arrive(v_watch, p_now);
    end if;
    if coalesce(abs(extract(epoch from v_watch.eta - v_watch.told_eta)) > 120, v_watch.told_eta is null and v_watch.eta is not null)
    then
        v_watch := core.note_journey_event(v_watch, 'eta', null, 'estimate', null, p_now);
    end if;
    return v_watch;
end
$$;

comment on function core.apply_points_to_watch(core.watches, core.geofences[], core.journey_points[], timestamptz) is
'Applies new positions, in order, to a watch that the caller has locked, and returns the updated watch, which the caller must store. It ends and stores the watch if the walker has arrived. Watchers are notified if the estimated arrival has moved by more than two minutes.';
grant execute on function core.apply_points_to_watch(core.watches, core.geofences[], core.journey_points[], timestamptz)
to saferoute_tasks;
