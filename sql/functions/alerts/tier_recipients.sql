create or replace function core.tier_recipients(
    p_alert core.alerts
) returns table (
    tier smallint, after interval, takes_news boolean, contact_id uuid, contact_user_id uuid, from_name text,
    priority smallint, language text, channel text, address text, endpoint_id uuid, address_digest bytea
)
language sql stable parallel safe security invoker
as $$
select
    s.tier, s.after, k.takes_news, w.contact_id, w.contact_user_id, w.from_name, w.priority, w.language, w.channel, w.address,
    w.endpoint_id, sha256(uuid_send(p_alert.alert_id) || convert_to(concat_ws(' ', w.channel, w.address), 'UTF8'))
from core.alert_steps(p_alert) as s
inner join core.channels as k on k.step = any(s.channels)
inner join core.contact_channels(p_alert.user_id, case when p_alert.holds_contacts then p_alert.alert_id end) as w
    on w.channel = k.channel and (s.who = 'everyone' or w.is_first = (s.who = 'first'))
where w.contact_id <> all(p_alert.closed_by)
$$;

comment on function core.tier_recipients(core.alerts) is
'Returns the contacts and channels that each tier of an alert names, without the contacts who have said that the walker is safe. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.tier_recipients(core.alerts) to saferoute_api, saferoute_tasks;
