create or replace function core.user_addresses(p_user_id uuid) returns setof text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select a.address
from core.users as u cross join lateral (values (u.phone), (u.email)) as a (address)
where u.user_id = p_user_id and a.address is not null
union all
-- Add the former addresses of a deleted account, unless a new account has taken them over.
select a.address
from core.deleted_accounts as d cross join lateral unnest(d.addresses) as a (address)
where d.person_id = p_user_id and not exists (select from core.users as u where u.phone = a.address or u.email = a.address)
$$;

comment on function core.user_addresses(uuid) is
'Returns the phone number and e-mail address of a user''s account, if it has them. For a deleted account, it returns its former addresses, unless another account now uses them.';
