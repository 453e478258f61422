create or replace function core.contact_channels(
    p_user_id uuid, p_held_for uuid default null
) returns table (
    contact_id uuid, contact_user_id uuid, from_name text, priority smallint, is_first boolean, language text,
    channel text, address text, endpoint_id uuid
)
language sql stable parallel safe security invoker
as $$
with people as (
    select c.*, rank() over (order by c.priority) = 1 as is_first
    from core.alert_contacts(p_user_id, p_held_for) as c
)

select
    p.contact_id, p.contact_user_id, p.from_name, p.priority, p.is_first, p.language, w.channel, w.address, w.endpoint_id
from people as p
cross join lateral (
    select p.channel, p.address, null::uuid
    union all
    select 'voice', p.address, null
    where p.channel = 'sms'
    union all
    select m.channel, p.address, null
    from core.contact_messengers as m
    where m.contact_id = p.contact_id and m.contact_address = p.address and m.address is not null
    union all
    select 'live', null, null
    where p.contact_user_id is not null
    union all
    select e.channel, e.url, e.endpoint_id
    from core.notification_endpoints as e
    where e.user_id = p.contact_user_id
) as w (channel, address, endpoint_id)
$$;

comment on function core.contact_channels(uuid, uuid) is
'Returns a row for each channel on which each accepted contact of a user can be reached. If p_held_for is an alert id, it uses that alert''s snapshot of the contacts. is_first marks the contacts with the highest priority. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.contact_channels(uuid, uuid) to saferoute_api, saferoute_tasks;
