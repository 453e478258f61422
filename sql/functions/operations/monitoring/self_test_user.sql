create or replace function core.self_test_user() returns uuid
language sql immutable parallel safe security invoker
as $$
select '00000000-0000-8000-8000-000000005e1f'::uuid
$$;

comment on function core.self_test_user() is
'Returns the id of the built-in account of the self-test. It has no row in core.users, so nobody can sign in as it. Neither a sign-up nor an OpenID Connect provider yields a UUID of version 8. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.self_test_user() to saferoute_api, saferoute_tasks, operator;
