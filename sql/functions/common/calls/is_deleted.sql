create or replace function core.is_deleted(p_user_id uuid) returns boolean
language plpgsql stable parallel safe security invoker
as $$
begin
    return exists (
        select from core.deleted_accounts as a
        where a.id_digest = sha256(uuid_send(p_user_id))
            and (a.erased_at is null or a.deleted_at > now() - interval '20 minutes')
    );
end
$$;

comment on function core.is_deleted(uuid) is
'Returns true if this user''s requests must be rejected because they deleted their account. It stays true until the erasure has finished and their last access token has expired.';
grant execute on function core.is_deleted(uuid) to saferoute_api, saferoute_auth;
