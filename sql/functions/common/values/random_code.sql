create or replace function core.random_code() returns text
language sql volatile parallel safe security invoker
as $$
-- Use gen_random_uuid() as a secure random source. It has 122 random bits, and the code needs about 20.
select lpad((('x' || left(encode(sha256(uuid_send(gen_random_uuid())), 'hex'), 15))::bit(60)::bigint % 1000000)::text, 6, '0')
$$;

comment on function core.random_code() is
'Returns a code of six random digits.';
grant execute on function core.random_code() to saferoute_api, saferoute_auth;
