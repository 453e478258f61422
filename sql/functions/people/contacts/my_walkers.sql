create or replace function core.my_walkers(p_user_id uuid) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(json_agg(json_build_object(
    'contact_id', c.contact_id,
    'from_name', c.from_name,
    'state', c.state,
    'channel', c.channel,
    'invited_at', c.invited_at,
    'answered_at', c.answered_at
) order by c.added_at, c.contact_id), '[]')
from core.contacts as c
where c.contact_user_id = p_user_id and c.state in ('invited', 'accepted')
$$;

comment on function core.my_walkers(uuid) is
'Returns the walkers who have this account as an emergency contact, or have invited it. The result omits the name under which each walker has saved this contact.';
grant execute on function core.my_walkers(uuid) to saferoute_api;
