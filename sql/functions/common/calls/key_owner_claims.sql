create or replace function core.key_owner_claims(p_claims text, p_arguments json) returns text
language plpgsql immutable parallel safe security invoker
set search_path = core, pg_catalog, pg_temp
as $$
begin
    if nullif(p_claims, '')::jsonb ?| '{sub,api_key_id}' then
        return p_claims;
    end if;
    return json_build_object(
        'api_key_id', left(encode(sha256(convert_to('keys of ' || (p_arguments ->> 'token'), 'UTF8')), 'hex'), 32)
    )::text;
end
$$;

comment on function core.key_owner_claims(text, json) is
'Returns the claims under which a request''s Idempotency-Key is stored. An anonymous call by link gets an id that is '
'derived from the link''s token, so that each link has its own keys, as an API key does.';
grant execute on function core.key_owner_claims(text, json) to authenticator;
