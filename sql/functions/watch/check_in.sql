create or replace function core.check_in(
    p_user_id uuid, p_journey_id uuid, p_now timestamptz, p_may_arrive boolean default true
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches := core.clear_concerns(core.own_watch(p_user_id, p_journey_id), p_now);
begin
    v_watch := core.note_journey_event(v_watch, 'check_in', null, null, null, p_now);
    if core.watch_stage(v_watch) = 'at_door' and v_watch.arriving_since is not null and not core.shows_open_alert(p_user_id, p_journey_id)
        and p_may_arrive and not core.may_be_passing_door(v_watch, p_now)
    then
        return core.watch_summary(core.arrive(v_watch, p_now));
    end if;
    perform core.settle_watch(core.clear_concerns(t, p_now), 'check_in', p_now) from core.twin_watches(v_watch) as t;
    v_watch := (core.apply_watch_event(v_watch, 'started', p_now, 'check_in')).watch;
    return core.watch_summary(core.settle_watch(v_watch, 'check_in', p_now));
end
$$;

comment on function core.check_in(uuid, uuid, timestamptz, boolean) is
'Records that the walker is fine. This clears every concern (a reason to warn the walker, such as a missed check-in), restarts the timers, and starts the watch if it was only planned. If the walker is answering the question "Are you home?", the check-in counts as an arrival, as that of an app''s button does, unless p_may_arrive is false. It does not end an alert, which must be cancelled or resolved instead.';
grant execute on function core.check_in(uuid, uuid, timestamptz, boolean) to saferoute_api, saferoute_tasks;
