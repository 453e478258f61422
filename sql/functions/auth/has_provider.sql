create or replace function auth.has_provider(p_channel text, p_address text) returns boolean
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.has_provider(p_channel, p_address)
$$;

comment on function auth.has_provider(text, text) is
'Returns whether a code can be sent to this address, for POST /auth/codes. See core.has_provider.';
alter function auth.has_provider(text, text) owner to saferoute_auth;
grant execute on function auth.has_provider(text, text) to authenticator;
