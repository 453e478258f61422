create or replace function core.demo_walkers(p_city_id integer) returns uuid[]
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select array(
    select ('00000000-de30-8000-8000-' || lpad(to_hex(p_city_id), 8, '0') || lpad(to_hex(n), 4, '0'))::uuid
    from generate_series(1, 120) as n
)
$$;

comment on function core.demo_walkers(integer) is
'Returns the ids that `saferoute demo` gives to the made-up walkers of a city''s past, and to their alerts. They have '
'no accounts. Neither a sign-up nor an OpenID Connect provider yields a UUID of version 8.';
