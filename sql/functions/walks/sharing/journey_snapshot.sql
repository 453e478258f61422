create or replace function core.journey_snapshot(p_journey_id uuid, p_since_seq bigint, p_precision text) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_journey core.journeys;
    v_watch core.watches;
    v_point core.journey_points;
    v_state_seq bigint;
    v_local record;
begin
    select j.* into v_journey
    from core.journeys as j
    where j.journey_id = p_journey_id
        -- A walk that its walker has deleted stays visible while it has an open alert, so that the contacts can still
        -- follow it.
        and (j.erasing_since is null or exists (
            select from core.alerts as a
            where a.user_id = j.user_id and a.journey_id = j.journey_id and a.state in ('active', 'acknowledged')
        ));
    if not found then
        return null;
    end if;
    select w.* into v_watch from core.watches as w where w.journey_id = p_journey_id;
    select max(e.seq) into v_state_seq from core.journey_events as e where e.journey_id = p_journey_id;
    v_point := core.newest_point(v_journey);
    v_point.geom := core.coarse_position(v_point.geom, p_precision);
    v_local := core.local_facts(coalesce(v_point.geom, v_journey.origin), v_journey.time_zone);
    return json_build_object(
        'type', 'snapshot',
        'topic', 'journey:' || p_journey_id,
        -- seq is the number of the newest position, which a client passes back to get only the rest of the path.
        -- Positions are numbered by the phone's clock but events by the server's, so the newest event's number is sent
        -- separately, as state_seq.
        'seq', coalesce(core.microseconds(v_point.recorded_at), 0),
        'state_seq', coalesce(v_state_seq, 0),
        'state', case when v_journey.ended_at is not null then 'ended' else coalesce(v_watch.state, 'active') end,
        -- For a walk without a watch, take the reason from the event that recorded its end.
        'reason', coalesce(v_watch.reason, (
            select e.reason from core.journey_events as e where e.journey_id = p_journey_id and e.seq = v_state_seq and e.state = 'ended'
        )),
        'expected_at', v_watch.expected_at,
        'is_riding', v_watch.is_riding is true,
        'eta', v_watch.eta,
        'ended_at', core.walk_ended_at(v_journey),
        'position', case
            when v_point.recorded_at is not null then json_build_object(
                'seq', core.microseconds(v_point.recorded_at),
                'lon', st_x(v_point.geom),
                'lat', st_y(v_point.geom),
                'recorded_at', v_point.recorded_at,
                'speed_mps', v_point.speed_mps,
                'accuracy_m', core.poor_accuracy(v_point.accuracy_m)
            )
        end,
        'path', coalesce(core.journey_path(v_journey, p_since_seq, p_precision), '[]'),
        'precision', p_precision,
        'battery_pct', core.battery_charge(v_point.battery_pct, v_watch.battery_pct),
        'time_zone', v_local.time_zone,
        'emergency_number', v_local.emergency_number,
        'alert', core.shown_alert(v_journey)
    );
end
$$;

comment on function core.journey_snapshot(uuid, bigint, text) is
'Returns the snapshot of a walk that a watcher receives on connecting. It has the state, the expected and estimated arrival, the newest position, the path after p_since_seq at the share link''s precision, the battery level, the local time zone and emergency number, and the cause of an open alert. It does not reveal the walker''s identity, the origin or the destination. Returns null if the walk does not exist.';
grant execute on function core.journey_snapshot(uuid, bigint, text) to saferoute_live;
