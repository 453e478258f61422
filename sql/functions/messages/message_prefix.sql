create or replace function core.message_prefix(p_channel text, p_address text) returns text
language sql immutable strict parallel safe security invoker
as $$
select case when p_channel in ('sms', 'voice') then left(p_address, -4) else substring(p_address from '@[^@]*$') end
$$;

comment on function core.message_prefix(text, text) is
'Returns the key that groups similar addresses for rate limits: a phone number without its last four digits, or the @ and domain of an e-mail address.';
revoke all on function core.message_prefix(text, text) from public;
grant execute on function core.message_prefix(text, text) to saferoute_api, saferoute_auth, saferoute_tasks;
