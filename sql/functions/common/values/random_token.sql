create or replace function core.random_token() returns text
language plpgsql volatile parallel safe security invoker
set search_path = pg_catalog, pg_temp
as $$
begin
    return translate(
        encode(sha256(uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())), 'base64'),
        '+/=', '-_'
    );
end
$$;

comment on function core.random_token() is
'Returns a random 256-bit secret as 43 URL-safe characters. It hashes three UUIDs, which hold 366 bits from the server''s cryptographic random source.';
grant execute on function core.random_token() to saferoute_api, saferoute_tasks;
