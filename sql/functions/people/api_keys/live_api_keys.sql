create or replace function core.live_api_keys()
returns table (api_key_id uuid, digest bytea, scopes text[], expires_at timestamptz)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select k.api_key_id, k.digest, k.scopes, k.expires_at
from core.api_keys as k
where k.revoked_at is null and coalesce(k.expires_at > now(), true)
$$;

comment on function core.live_api_keys() is
'Returns all API keys that are currently valid. The API caches the whole list, so it can reject unknown keys without a query, however many are tried.';
grant execute on function core.live_api_keys() to authenticator;
