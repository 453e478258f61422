create or replace function core.random_token() returns text
language plpgsql volatile parallel safe security invoker
set search_path = pg_catalog, pg_temp
as $$
declare
    v_random constant bytea := sha512(
        uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())
    );
begin
    -- Deleting the two signs of base64 leaves the other 62 characters equally likely, which replacing them would not.
    -- About 83 characters remain, and the chance of fewer than 43 is below 1 in 10^40.
    return left(translate(encode(v_random, 'base64'), E'+/=\n', ''), 43);
end
$$;

comment on function core.random_token() is
'Returns a random 256-bit secret as 43 letters and digits. Some carriers and messengers would change an underscore or '
'a dash in a link. It hashes three UUIDs, which hold 366 bits from the server''s cryptographic random source.';
grant execute on function core.random_token() to saferoute_api, saferoute_tasks;
