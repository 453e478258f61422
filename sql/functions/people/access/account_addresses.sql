create or replace function core.account_addresses(
    p_user_id uuid
) returns table (address text, verified_at timestamptz, used_at timestamptz, is_unused boolean, is_main boolean)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select a.address, a.verified_at, a.used_at, i.is_unused, row_number() over (order by i.is_unused, a.verified_at, a.address) = 1
from core.users as u
cross join lateral (
    values (u.phone, u.phone_verified_at, u.phone_used_at), (u.email, u.email_verified_at, u.email_used_at)
) as a (address, verified_at, used_at)
-- A session lasts at most 90 days, so the address with which a person signs in never counts as unused.
cross join lateral (select greatest(a.verified_at, a.used_at) < now() - interval '180 days') as i (is_unused)
where u.user_id = p_user_id and a.address is not null
$$;

comment on function core.account_addresses(uuid) is
'Returns the addresses of an account. An address is unused if nobody has signed in with it for 180 days. The main address is the older one, unless only the other is in use. It is the only address that can undo its own removal, so an address that an intruder has added cannot come back.';
grant execute on function core.account_addresses(uuid) to saferoute_api, saferoute_auth;
