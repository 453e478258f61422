create or replace function core.planned_deliveries(p_alert_id uuid)
returns table (contact_id uuid, channel text, tier smallint, due_at timestamptz)
language sql stable parallel safe security invoker
as $$
select w.contact_id, w.channel, s.tier, a.due_at + s.after
from core.shown_open_alerts as o
inner join core.alerts as a on o.alert_id = a.alert_id
cross join core.recipient_addresses(a.alert_id) as w
-- As in core.shown_alert_deliveries, a contact who was changed during the alert could give the duress code away.
inner join core.contacts as c on w.contact_id = c.contact_id and c.invited_at <= a.raised_at
inner join core.channels as k on w.channel = k.channel
cross join core.channel_plan(a, k.step, w.is_first) as p
inner join core.alert_steps(a) as s on p.first_tier = s.tier
where o.alert_id = p_alert_id and o.state <> 'acknowledged' and s.tier > a.tier and not exists (
    select from core.alert_deliveries as d
    where d.alert_id = a.alert_id and d.contact_id = w.contact_id and d.channel = w.channel and d.tier = s.tier
)
$$;

comment on function core.planned_deliveries(uuid) is
'Returns the first message of each channel whose tier is still to come, as the walker may see it. The function sets '
'no search_path, so that PostgreSQL can inline it.';
grant execute on function core.planned_deliveries(uuid) to saferoute_api;
