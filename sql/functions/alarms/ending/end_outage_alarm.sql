create or replace function core.end_outage_alarm(p_journey core.journeys, p_ended_walks uuid[]) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts;
begin
    select a.* into v_alert
    from core.watches as w, core.alert_of_watch(w) as o, core.alerts as a, core.self_test as t
    where w.journey_id = p_journey.journey_id and w.journey_id = any(p_ended_walks)
        and a.alert_id = o.alert_id and o.ended_at is null
        and w.created_at < lower(t.outage) and t.outage @> a.raised_at and p_journey.ended_at < a.raised_at
        and core.news_since(a.alert_id, p_journey.ended_at, false, p_ended_walks) = '{}';
    if found then
        v_alert := core.apply_alert_event(v_alert, 'resolved', 'walker');
        perform core.enqueue_task('alarm', 'escalate', '[]');
        perform core.add_inbox_entries(array[core.inbox_entry(v_alert, v_alert.user_id, 'resolved', '{}')]);
    end if;
end
$$;

comment on function core.end_outage_alarm(core.journeys, uuid[]) is
'Ends the alarm of a walk that ended at its destination, if only our outage kept that news from coming first. The '
'arrival would have needed no cancel code then, so it has none. Any call for help or other bad news keeps the alert '
'open. p_ended_walks are the walks whose watches the arrival has just ended.';
grant execute on function core.end_outage_alarm(core.journeys, uuid[]) to saferoute_api;
