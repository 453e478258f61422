create or replace function core.walk_alerts(p_journey core.journeys) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(json_agg(core.alert_summary(a.alert_id)::jsonb || jsonb_build_object('deliveries', (
    select coalesce(jsonb_agg(jsonb_build_object(
        'name', c.name,
        'channel', d.channel,
        'state', d.state,
        'sent_at', d.sent_at,
        'delivered_at', d.delivered_at,
        'acknowledged_at', d.acknowledged_at
    ) order by d.tier, c.name, d.channel, d.delivery_id), '[]')
    from core.shown_alert_deliveries as d
    left join core.contacts as c on c.contact_id = d.contact_id and c.user_id = a.user_id
    where d.alert_id = a.alert_id and d.kind = 'alert' and d.due_at < coalesce(a.ended_at, 'infinity')
)) order by a.raised_at), '[]')
from core.shown_alerts as a
where a.journey_id = p_journey.journey_id and a.user_id = p_journey.user_id
$$;

comment on function core.walk_alerts(core.journeys) is
'Returns the alerts of a walk as its walker may see them, with who was notified when.';
grant execute on function core.walk_alerts(core.journeys) to saferoute_tasks;
