create or replace function core.messengers_of(p_contact core.contacts) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(json_agg(json_build_object(
    'channel', k.channel,
    'state', case when m.address is not null then 'connected' when m.secret is not null then 'waiting' else 'offered' end,
    'url', case when m.address is null or k.address_kind = 'topic' then k.connect_url || m.secret end
) order by k.channel), '[]')
from core.channels as k
left join core.contact_messengers as m on m.channel = k.channel and m.contact_id = p_contact.contact_id and m.contact_address = p_contact.address
where p_contact.state = 'accepted' and (k.connect_url is not null or m.secret is not null)
$$;

comment on function core.messengers_of(core.contacts) is
'Returns the messengers that a contact can connect or has connected. url opens the topic, or starts the chat.';
grant execute on function core.messengers_of(core.contacts) to saferoute_api;
