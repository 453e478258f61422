create or replace function core.code_digest(p_code_id uuid, p_code text) returns bytea
language sql immutable strict parallel safe security invoker
as $$
select sha256(convert_to(p_code_id::text || p_code, 'UTF8'))
$$;

comment on function core.code_digest(uuid, text) is
'Returns the digest that is stored for a one-time code: SHA-256 of the code''s id, which serves as the salt, and its digits.';
grant execute on function core.code_digest(uuid, text) to saferoute_api, saferoute_auth;
