create or replace function core.alert_contacts(p_user_id uuid)
returns table (
    contact_id uuid, contact_user_id uuid, name text, from_name text, priority smallint, language text, channel text,
    address text
)
language sql stable parallel safe security invoker
as $$
select
    c.contact_id,
    c.contact_user_id,
    core.plain_name(c.name) as name,
    core.plain_name(c.from_name) as from_name,
    c.priority,
    c.language,
    c.channel,
    c.address
from core.contacts as c
where c.user_id = p_user_id and c.state = 'accepted'
$$;

comment on function core.alert_contacts(uuid) is
'Returns a user''s accepted contacts, whom a new alert would tell. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.alert_contacts(uuid) to saferoute_api, saferoute_tasks;
