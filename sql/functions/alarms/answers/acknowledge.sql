create or replace function core.acknowledge(p_alert_id uuid, p_contact_id uuid, p_means text, p_news integer) returns text
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert constant core.alerts := core.lock_alert(p_alert_id);
begin
    if v_alert.ended_at is not null then
        return 'ended';
    elsif not core.takes_answer(v_alert, p_contact_id, p_news) then
        return 'outdated';
    elsif not core.has_acknowledged(v_alert, p_contact_id) then
        update core.alert_recipients as r set acknowledged_at = greatest(clock_timestamp(), v_alert.notice_at)
        where r.alert_id = p_alert_id and r.contact_id = p_contact_id;
        update core.alert_deliveries as d set
            state = 'acknowledged', sent_at = coalesce(d.sent_at, clock_timestamp()), acknowledged_at = clock_timestamp()
        where d.alert_id = p_alert_id and d.contact_id = p_contact_id
            and d.kind in (core.alert_kind(v_alert), 'updated', 'reminder')
            and (d.state in ('sent', 'delivered', 'read') or d.state = 'queued' and d.claimed_until is not null);
        perform core.apply_alert_event(v_alert, 'acknowledged', 'contact', jsonb_build_object('contact_id', p_contact_id, 'means', p_means));
        perform core.enqueue_task('alarm', 'escalate', '[]');
    end if;
    return 'acknowledged';
end
$$;

comment on function core.acknowledge(uuid, uuid, text, integer) is
'Records that a contact is responding to an alert. p_means is app, link or a channel. Returns acknowledged, ended, or outdated if p_news does not cover the alert (core.takes_answer). A repeat by the same contact changes nothing, unless it answers a reminder.';
grant execute on function core.acknowledge(uuid, uuid, text, integer) to saferoute_api, saferoute_tasks;
