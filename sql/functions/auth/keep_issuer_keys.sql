create or replace function auth.keep_issuer_keys(p_source text, p_key_set text) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
insert into core.issuer_keys (source, key_set) values (p_source, p_key_set)
on conflict (source) do update set key_set = excluded.key_set, fetched_at = excluded.fetched_at
$$;

comment on function auth.keep_issuer_keys(text, text) is 'Stores the public keys that an API process has just fetched from a token issuer.';
alter function auth.keep_issuer_keys(text, text) owner to saferoute_auth;
grant execute on function auth.keep_issuer_keys(text, text) to authenticator;
