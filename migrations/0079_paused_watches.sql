-- migration: data
-- A paused watch gets the event that closing its alarm now causes: it goes on, or it ends and its walker is told.
do $$
declare
    v_watch core.watches;
begin
    perform core.lock_walker(w.user_id) from core.watches as w
    where w.state = 'active' and w.reason = 'alert_closed'
    order by w.user_id;
    for v_watch in
        update core.watches as w set state = 'alarm' where w.state = 'active' and w.reason = 'alert_closed'
        returning w.*
    loop
        perform core.apply_watch_event(
            v_watch, core.closed_alarm_event(v_watch, coalesce(v_watch.excused_until, v_watch.state_since)), now()
        );
    end loop;
end
$$;
