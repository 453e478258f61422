create or replace function core.state_message(p_event core.journey_events) returns json
language plpgsql stable parallel safe security invoker
as $$
begin
    return json_build_object(
        'type', 'state',
        'topic', 'journey:' || p_event.journey_id,
        'seq', p_event.seq,
        'state', p_event.state,
        'reason', p_event.reason,
        'eta', p_event.eta,
        'at', p_event.at
    );
end
$$;

comment on function core.state_message(core.journey_events) is
'Builds the message for watchers from an event that changed a walk''s state or expected arrival.';
grant execute on function core.state_message(core.journey_events) to saferoute_api, saferoute_tasks, saferoute_live;
