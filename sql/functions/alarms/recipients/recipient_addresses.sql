create or replace function core.recipient_addresses(p_alert_id uuid)
returns table (
    contact_id uuid, contact_user_id uuid, from_name text, language text, is_first boolean, answered_news integer,
    acknowledged_at timestamptz, channel text, address text, endpoint_id uuid, address_digest bytea
)
language sql stable parallel safe security invoker
as $$
select
    r.contact_id, r.contact_user_id, core.plain_name(r.from_name), r.language, r.is_first, r.answered_news,
    r.acknowledged_at, w.channel, w.address, w.endpoint_id,
    sha256(uuid_send(p_alert_id) || convert_to(concat_ws(' ', w.channel, w.address), 'UTF8'))
from (
    select c.*, c.priority = min(c.priority) over () as is_first
    from core.alert_recipients as c
    where c.alert_id = p_alert_id and c.state = 'accepted'
) as r
cross join lateral (
    select r.channel, r.address, null::uuid
    union all
    select 'voice', r.address, null
    where r.channel = 'sms'
    union all
    select m.channel, r.address, null
    from core.contact_messengers as m
    where m.contact_id = r.contact_id and m.contact_address = r.address and m.address is not null
    union all
    select 'live', null, null
    where r.contact_user_id is not null
    union all
    select e.channel, e.url, e.endpoint_id
    from core.notification_endpoints as e
    where e.user_id = r.contact_user_id
) as w (channel, address, endpoint_id)
$$;

comment on function core.recipient_addresses(uuid) is
'Returns each channel and address of an alert''s recipients. is_first marks the contacts with the highest priority. '
'The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.recipient_addresses(uuid) to saferoute_api, saferoute_tasks;
