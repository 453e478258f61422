create or replace function core.my_watch(p_user_id uuid, p_journey_id uuid) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_journey constant core.journeys := core.own_journey(p_user_id, p_journey_id);
    v_watch core.watches;
    v_is_far boolean;
    v_needs_code boolean := false;
begin
    select w.* into v_watch from core.watches as w where w.journey_id = p_journey_id and w.user_id = p_user_id;
    if not found then
        perform core.fail('SR094', format('journey %s', p_journey_id));
    end if;
    v_is_far := core.is_far_now(v_watch, v_journey);
    if (core.my_alert_settings(p_user_id) ->> 'has_code')::boolean then
        select core.end_needs_code(v_watch, core.has_reached_destination(v_watch, p), v_is_far) into v_needs_code
        from core.last_position(p_user_id, p_journey_id) as p;
    end if;
    return core.watch_summary(v_watch)::jsonb || jsonb_build_object(
        'geofences', core.geofences_of(v_watch),
        'device_id', core.sending_device(p_journey_id),
        'is_far', v_is_far,
        'needs_code', v_needs_code,
        'told', core.told_at_end(v_watch),
        'events', (
            select json_agg(json_build_object(
                'seq', e.seq, 'event', e.event, 'from_state', e.from_state, 'state', e.state, 'reason', e.reason,
                'eta', e.eta, 'content', e.content, 'at', e.at
            ) order by e.seq)
            from (
                select l.* from core.journey_events as l
                where l.journey_id = p_journey_id
                order by l.seq desc
                limit 100
            ) as e
        )
    );
end
$$;

comment on function core.my_watch(uuid, uuid) is
'Returns the state of the watch on the user''s own walk, its geofences and its last 100 events. Raises SR094 if the walk is not watched.';
grant execute on function core.my_watch(uuid, uuid) to saferoute_api;
