create or replace function core.check_in(
    p_user_id uuid, p_journey_id uuid, p_now timestamptz, p_may_arrive boolean default true,
    p_expected_at timestamptz default null
) returns json
language plpgsql volatile parallel unsafe security invoker
as $$
declare
    v_watch core.watches := core.own_watch(p_user_id, p_journey_id);
begin
    if p_expected_at is not null then
        v_watch := core.with_expected_at(v_watch, p_expected_at, p_now);
    end if;
    v_watch := core.note_journey_event(core.clear_concerns(v_watch, p_now), 'check_in', null, null, null, p_now);
    if core.watch_stage(v_watch) = 'at_door' and v_watch.arriving_since is not null and not core.shows_open_alert(p_user_id, p_journey_id)
        and p_may_arrive and not core.may_be_passing_door(v_watch, p_now)
    then
        return core.watch_summary(core.arrive(v_watch, p_now));
    end if;
    perform core.store_watch(core.settle_watch(core.clear_concerns(t, p_now), 'check_in', p_now))
    from core.twin_watches(v_watch) as t;
    if v_watch.state = 'planned' then
        v_watch := (core.with_watch_event(v_watch, 'started', p_now, 'check_in')).watch;
    end if;
    return core.watch_summary(core.store_watch(core.settle_watch(v_watch, 'check_in', p_now)));
end
$$;

comment on function core.check_in(uuid, uuid, timestamptz, boolean, timestamptz) is
'Records that the walker is fine. This clears every concern (a reason to warn the walker, such as a missed check-in), restarts the timers, and starts the watch if it was only planned. If the walker is answering the question "Are you home?", the check-in counts as an arrival, as that of an app''s button does, unless p_may_arrive is false. It does not end an alert, which must be cancelled or resolved instead. p_expected_at, if given, first moves her arrival time.';
grant execute on function core.check_in(uuid, uuid, timestamptz, boolean, timestamptz) to saferoute_api, saferoute_tasks;
