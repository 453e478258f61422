create or replace function core.alert_contacts(
    p_user_id uuid, p_held_for uuid
) returns table (
    contact_id uuid, contact_user_id uuid, name text, from_name text, priority smallint, language text, channel text,
    address text
)
language sql stable parallel safe security invoker
as $$
select
    c.contact_id, c.contact_user_id, core.plain_name(c.name), core.plain_name(c.from_name), c.priority,
    c.language, c.channel, c.address
from core.contacts as c
where p_held_for is null and c.user_id = p_user_id and c.state = 'accepted'
union all
select
    h.contact_id, h.contact_user_id, core.plain_name(h.name), core.plain_name(h.from_name), h.priority,
    h.language, h.channel, h.address
from core.held_contacts as h
where p_held_for is not null and h.alert_id = p_held_for and h.state = 'accepted'
$$;
comment on function core.alert_contacts(uuid, uuid) is
'Returns a user''s accepted contacts. If p_held_for is an alert id, it returns that alert''s snapshot of the contacts (core.held_contacts) instead. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.alert_contacts(uuid, uuid) to saferoute_api, saferoute_tasks;
