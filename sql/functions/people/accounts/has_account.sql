create or replace function core.has_account(p_user_id uuid) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return exists (select from core.users as u where u.user_id = p_user_id);
end
$$;

comment on function core.has_account(uuid) is
'Returns whether an account with this user id exists. A session can outlive its account, for example after an erasure.';
grant execute on function core.has_account(uuid) to saferoute_auth;
