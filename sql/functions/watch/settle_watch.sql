create or replace function core.settle_watch(p_watch core.watches, p_reason text, p_now timestamptz) returns core.watches
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_concern record := core.next_concern(p_watch);
begin
    if coalesce(v_concern.due_at > p_now, true) then
        p_watch := (core.apply_watch_event(p_watch, 'cleared', p_now, p_reason)).watch;
    end if;
    update core.watches as w set next_look_at = p_now
    where w.journey_id = p_watch.journey_id
    returning w.* into p_watch;
    return p_watch;
end
$$;

comment on function core.settle_watch(core.watches, text, timestamptz) is
'Re-evaluates a watch after the walker has acted on it, for example by checking in, and returns it. The caller must have locked the watch. A late or overdue watch becomes active again if no reason for a warning is left. In any case, the next run of core.sweep_journeys will check the watch.';
grant execute on function core.settle_watch(core.watches, text, timestamptz) to saferoute_api, saferoute_tasks;
