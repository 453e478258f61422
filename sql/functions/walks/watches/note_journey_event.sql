create or replace function core.note_journey_event(
    p_watch core.watches, p_event text, p_from_state text, p_reason text, p_content jsonb, p_at timestamptz
) returns core.watches
language plpgsql volatile parallel unsafe security invoker
as $$
declare
    v_event core.journey_events;
begin
    insert into core.journey_events (journey_id, seq, user_id, event, from_state, state, reason, eta, content, at)
    values (
        p_watch.journey_id,
        -- Keep seq strictly increasing within the walk. The lock on the watch makes the next writer wait for this
        -- commit, so watchers see the events in the order of their seq.
        greatest(core.microseconds(p_at), p_watch.last_seq + 1),
        p_watch.user_id, p_event, p_from_state, p_watch.state, p_reason, coalesce(p_watch.eta, p_watch.expected_at), p_content, p_at
    )
    returning * into v_event;
    p_watch.last_seq := v_event.seq;
    if p_event in ('state', 'eta') then
        p_watch.told_eta := v_event.eta;
        -- Publish the event at once only if this is a user's API request. Events that core.sweep_journeys records reach
        -- watchers when the live gateways next poll the database.
        if core.current_user_id() is not null then
            perform core.publish('journey:' || p_watch.journey_id, core.state_message(v_event));
        end if;
    end if;
    return p_watch;
end
$$;

comment on function core.note_journey_event(core.watches, text, text, text, jsonb, timestamptz) is
'Adds an event to a watched walk, whose watch the caller has locked, and returns the updated watch, which the caller must store. Changes of state and estimated arrival are published to watchers.';
grant execute on function core.note_journey_event(core.watches, text, text, text, jsonb, timestamptz)
to saferoute_api, saferoute_tasks;
