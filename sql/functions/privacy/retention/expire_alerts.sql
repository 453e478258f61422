create or replace function core.expire_alerts(p_alerts core.alerts[], p_cutoff timestamptz) returns integer
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_ended constant uuid[] := array(select a.alert_id from unnest(p_alerts) as a where a.ended_at < p_cutoff);
    v_hidden constant uuid[] := array(select a.alert_id from unnest(p_alerts) as a where a.alert_id <> all(v_ended));
begin
    -- An alert that was cancelled under duress ends later than the walker believes, and may still be open. It leaves
    -- her side on the day on which a cancelled alert would. Her contacts keep it until its own retention has passed.
    update core.alerts as a set shown_ended_at = '-infinity' where a.alert_id = any(v_hidden);
    update core.alert_deliveries as d set shown = null where d.alert_id = any(v_hidden);
    delete from core.alert_aliases as n using unnest(p_alerts) as a where n.user_id = a.user_id and n.alert_id = a.alert_id;

    delete from core.owed_messages as o where o.alert_id = any(v_ended);
    delete from core.alert_positions as p where p.alert_id = any(v_ended);
    delete from core.alert_recipients as h where h.alert_id = any(v_ended);
    delete from core.alert_links as l using core.alert_deliveries as d where l.delivery_id = d.delivery_id and d.alert_id = any(v_ended);
    update core.alerts as a set
        user_id = null,
        journey_id = null,
        geom = null,
        pressed_at = null,
        position_at = null,
        accuracy_m = null,
        last_called_at = null,
        message = null,
        acknowledged_by = null,
        ended_by = null,
        closed_by = '{}',
        kept_facts = null, session_news = null, traceparent = null, time_zone = null
    where a.alert_id = any(v_ended);
    update core.alert_deliveries as d set
        user_id = null,
        contact_id = null,
        recipient_id = null,
        endpoint_id = null,
        address = null,
        from_name = null,
        address_digest = sha256(uuid_send(d.delivery_id)),
        provider_id = null,
        error = null,
        shown = null,
        state = case when d.state = 'queued' then 'cancelled' else d.state end,
        is_dead = false
    where d.alert_id = any(v_ended);
    -- The digests stay, so that the hash chain can still be verified.
    update core.alert_events as e set user_id = null, salt = null, content = null where e.alert_id = any(v_ended);
    delete from core.inbox_entries as e using unnest(p_alerts) as a
    where e.alert_id = a.alert_id and (e.user_id = a.user_id or a.alert_id = any(v_ended));
    return cardinality(p_alerts);
end
$$;

comment on function core.expire_alerts(core.alerts[], timestamptz) is
'Anonymises the alerts that ended before p_cutoff, for ops.expire. Their times, states and hash chains stay. The other alerts in p_alerts have ended only on their walker''s side, and are removed from that side. Returns the number of alerts.';
