create or replace function core.uuid_v7() returns uuid
language sql volatile parallel safe security invoker
as $$
select encode(
    -- Change the version in bits 48 to 51 from 4 (0100) to 7. The variant bits are already right.
    set_bit(set_bit(
        overlay(
            uuid_send(gen_random_uuid())
            placing substring(int8send((extract(epoch from clock_timestamp()) * 1000)::bigint) from 3) from 1 for 6
        ), 52, 1
    ), 53, 1), 'hex'
)::uuid
$$;

comment on function core.uuid_v7() is
'Returns a new UUIDv7: a timestamp in milliseconds, then 74 random bits. It is for ids that the server assigns. Apps generate their own.';
grant execute on function core.uuid_v7() to saferoute_api, saferoute_auth, saferoute_tasks;
