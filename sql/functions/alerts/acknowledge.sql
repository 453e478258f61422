create or replace function core.acknowledge(p_alert_id uuid, p_contact_id uuid, p_means text) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts;
begin
    perform set_config('synchronous_commit', 'on', true);
    select a.* into strict v_alert from core.alerts as a where a.alert_id = p_alert_id for update;
    if v_alert.ended_at is not null then
        return false;
    end if;
    if v_alert.state = 'acknowledged' and exists (
        select from core.alert_deliveries as d
        where d.alert_id = p_alert_id and d.contact_id = p_contact_id and d.kind = core.alert_kind(v_alert)
            and d.state = 'acknowledged' and d.tier > v_alert.tier_offset
    ) then
        return true;
    end if;
    -- Mark this contact's deliveries as acknowledged, or cancel them if sending has not begun. Deliveries to other
    -- contacts that are already due will still be sent.
    update core.alert_deliveries as d set
        state = case when d.attempts > 0 then 'acknowledged' else 'cancelled' end,
        sent_at = case when d.attempts > 0 then coalesce(d.sent_at, clock_timestamp()) end,
        acknowledged_at = case when d.attempts > 0 then clock_timestamp() end
    where d.alert_id = p_alert_id and d.contact_id = p_contact_id and d.kind in (core.alert_kind(v_alert), 'updated')
        and d.state in ('queued', 'sent', 'delivered', 'read');
    if v_alert.state <> 'acknowledged' then
        update core.alert_deliveries as d set state = 'cancelled'
        where d.alert_id = p_alert_id and d.kind in (core.alert_kind(v_alert), 'updated') and d.state = 'queued'
            and d.attempts = 0 and (
                d.due_at > clock_timestamp() or d.channel = 'live'
                -- Also cancel a repeated SMS or voice call that is due but has been postponed (see
                -- core.repeat_waits_until).
                or d.error is null and d.next_attempt_at > clock_timestamp()
            );
        update core.alerts as a set
            state = 'acknowledged',
            acknowledged_at = coalesce(a.acknowledged_at, clock_timestamp()),
            acknowledged_by = p_contact_id,
            next_tier_at = null,
            follow_up = 'acknowledged'
        where a.alert_id = p_alert_id;
    end if;
    perform core.append_alert_event(
        p_alert_id, 'acknowledged', null, jsonb_build_object('contact_id', p_contact_id, 'means', p_means)
    );
    perform core.enqueue_task('alarm', 'escalate', '[]');
    return true;
end
$$;

comment on function core.acknowledge(uuid, uuid, text) is
'Records that a contact is responding to an alert. p_means is app, link, sms or voice. Escalation stops, and the walker and the contacts already alerted are notified. Returns false, and writes nothing, if the alert has ended. Acknowledgements by further contacts are recorded too. A repeat by the same contact changes nothing.';
revoke all on function core.acknowledge(uuid, uuid, text) from public;
grant execute on function core.acknowledge(uuid, uuid, text) to saferoute_api, saferoute_tasks;
