create or replace function core.message_prefix(p_channel text, p_address text) returns text
language sql stable strict parallel safe security invoker
as $$
select case k.address_kind when 'phone' then left(p_address, -4) when 'email' then substring(p_address from '@[^@]*$') else '' end
from core.channels as k
where k.channel = p_channel
$$;

comment on function core.message_prefix(text, text) is
'Returns the key that groups similar addresses for rate limits: a phone number without its last four digits, or the @ and domain of an e-mail address.';
grant execute on function core.message_prefix(text, text) to saferoute_api, saferoute_auth, saferoute_tasks;
