create or replace function ops.revoke_api_key(p_api_key_id uuid) returns timestamptz
language plpgsql volatile strict parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_revoked_at timestamptz;
begin
    update core.api_keys as k set revoked_at = coalesce(k.revoked_at, now())
    where k.api_key_id = p_api_key_id
    returning k.revoked_at into v_revoked_at;
    if not found then
        raise exception using errcode = 'no_data_found', message = format('There is no API key %s. See `saferoute api-keys list`', p_api_key_id);
    end if;
    perform ops.record_revocation('api_keys', jsonb_build_object('api_key_id', p_api_key_id), '{revoked_at}');
    return v_revoked_at;
end
$$;

comment on function ops.revoke_api_key(uuid) is
'Revokes an API key and returns the time of revocation. API processes reject the key at once, or within 30 s if they miss the notification. Revoking a key again keeps the original time.';
grant execute on function ops.revoke_api_key(uuid) to operator;
