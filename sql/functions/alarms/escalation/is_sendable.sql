create or replace function core.is_sendable(p_alert core.alerts, p_delivery core.alert_deliveries) returns boolean
language sql stable parallel safe security invoker
as $$
select
    p_delivery.state = 'queued' and p_delivery.channel <> 'live' and p_delivery.address is not null
    and case
        when core.tells_words(p_delivery.kind)
            then core.alert_stage(p_alert) in ('acknowledged', 'duress_acknowledged', 'closed')
        when p_alert.ended_at is not null then p_delivery.kind = p_alert.state
        when p_delivery.kind in ('alert', 'duress', 'updated') then p_alert.is_duress = (p_delivery.kind = 'duress')
        else p_delivery.kind = p_alert.notice
    end
$$;

comment on function core.is_sendable(core.alerts, core.alert_deliveries) is
'Returns whether a message is unsent and still fits its alert. An event thus stops an obsolete message at once, '
'before core.queue_deliveries cancels it. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_sendable(core.alerts, core.alert_deliveries) to saferoute_api, saferoute_tasks;
