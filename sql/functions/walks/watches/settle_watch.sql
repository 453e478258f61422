create or replace function core.settle_watch(p_watch core.watches, p_reason text, p_now timestamptz) returns core.watches
language plpgsql volatile parallel unsafe security invoker
as $$
begin
    if p_watch.state <> 'active' and coalesce((core.next_concern(p_watch)).due_at > p_now, true) then
        p_watch := (core.with_watch_event(p_watch, 'cleared', p_now, p_reason)).watch;
    end if;
    p_watch.next_look_at := p_now;
    return p_watch;
end
$$;

comment on function core.settle_watch(core.watches, text, timestamptz) is
'Re-evaluates a watch after the walker has acted on it, for example by checking in, and returns it. The caller must have locked the watch, and must store it. A late or overdue watch becomes active again if no reason for a warning is left. In any case, the next run of core.sweep_journeys will check the watch.';
grant execute on function core.settle_watch(core.watches, text, timestamptz) to saferoute_api, saferoute_tasks;
