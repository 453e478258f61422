-- core.call runs one API request, as the API's login role.
select plan(15);

create function pg_temp.request(p_role text, p_statement text, p_read_only boolean default false) returns text
language sql as $$
select c.body || coalesce(' ' || c.status, '')
from core.call(
    p_role, p_read_only, '{"sub":"a"}', 'GET', '/rpc/x', '{"x-trip":"b"}', 'test 1', p_statement, '{"n":4}'
) as c
$$;
grant execute on function pg_temp.request(text, text, boolean) to public;
create table public.written (n integer);
grant select, insert on public.written to web_anon;
set local session authorization authenticator;

select is(pg_temp.request('web_anon', 'select current_user::text'), 'web_anon', 'the statement runs as the requested role');
reset role;
select is(
    pg_temp.request('authenticated', $$select current_setting('request.jwt.claims') || current_setting('request.headers')$$),
    '{"sub":"a"}{"x-trip":"b"}', 'the statement sees the token''s claims and the request headers'
);
reset role;
select is(
    pg_temp.request('web_anon', $$select (a.n + 1)::text from json_to_record($1) as a (n integer)$$), '5',
    'the statement receives its arguments as one JSON value'
);
reset role;
select throws_ok(
    $$select pg_temp.request('saferoute_owner', 'select 1::text')$$, '42501', null, 'a request cannot run as the owner role'
);
select throws_ok(
    $$select pg_temp.request('web_anon', 'select core.fail(''SR001'')::text')$$, '42501', null,
    'a request has the privileges of its role, not of the login role'
);
select lives_ok(
    $$select pg_temp.request('web_anon', 'with w as (insert into public.written values (1) returning n) select n::text from w')$$,
    'a writing call can write'
);
reset role;
select throws_ok(
    $$select pg_temp.request('web_anon', 'with w as (insert into public.written values (1) returning n) select n::text from w', true)$$,
    '25006', null, 'a read-only call cannot write'
);
reset role;
select is(
    pg_temp.request('web_anon', $$select current_setting('application_name')$$), 'test 1', 'application_name identifies the request'
);
reset role;
set local session authorization postgres;
create function pg_temp.refuse() returns text
language plpgsql security definer as $$
begin
    insert into public.written values (9);
    return core.refuse('SR018', 'why');
end
$$;
grant execute on function pg_temp.refuse() to public;
set local session authorization authenticator;
select is(
    pg_temp.request('web_anon', 'select pg_temp.refuse()'),
    '{"code" : "SR018", "message" : "An argument is missing or has an invalid value.", "details" : "why", "hint" : "Correct that argument."} 400',
    'core.refuse returns an error body with its HTTP status'
);
reset role;
select is(current_setting('role'), 'none', 'the role is reset after a refused call');

select results_eq(
    $$select c.publications, c.row_count, c.total_count from core.call(
        'web_anon', false, '{}', 'POST', '/rpc/x', '{}', 'test 2',
        'select set_config(''response.publications'', ''{"topic":"a"}'', true), 2, 7', '{}') as c$$,
    $$values ('[{"topic":"a"}]', 2::bigint, 7::bigint)$$, 'publications, row_count and total_count are returned as separate columns'
);
reset role;
select set_config('response.publications', '', true);
select is(
    (
        select c.body from core.call_undone(
            'web_anon', false, '{}', 'POST', '/rpc/x', '{}', 'test 3',
            'with w as (insert into public.written values (5) returning n) select n::text from w', '{}'
        ) as c
    ), '5', 'a dry run returns its result'
);
select is(
    core.with_settings('{"n":1}', '{"TimeZone":"Asia/Kolkata","request.rows":"1"}')::text, '{"n":1}',
    'arguments pass through core.with_settings unchanged'
);
select throws_ok(
    $$select core.call('web_anon', false, '{}', 'POST', '/rpc/x', '{}', 'test 4', 'select current_setting(''TimeZone''), 2', '{}')$$,
    'PGRST', null, 'a response with too many rows is rejected'
);
reset role;
set local session authorization postgres;
select is_empty('select n from public.written where n = 5', 'the writes of a dry run are rolled back');
