create or replace function auth.kept_issuer_keys(p_source text) returns table (key_set text, age_s float8)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select k.key_set, greatest(0, extract(epoch from now() - k.fetched_at))::float8
from core.issuer_keys as k
where k.source = p_source
$$;

comment on function auth.kept_issuer_keys(text) is 'Returns the public keys that were last fetched from a token issuer, with their age in seconds. Returns no row if none are stored.';
alter function auth.kept_issuer_keys(text) owner to saferoute_auth;
grant execute on function auth.kept_issuer_keys(text) to authenticator;
