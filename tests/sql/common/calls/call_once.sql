-- Tests access to the stored responses of idempotent requests, and their expiry.
select plan(9);

insert into core.idempotency_keys (caller_id, idempotency_key, endpoint, digest, body, created_at)
select
    format('00000000-0000-4000-8000-%s', lpad(n::text, 12, '0'))::uuid,
    'key',
    'start_journey',
    '',
    n,
    now() - n * interval '10 hours'
from generate_series(1, 5) as n;

set local role authenticator;
select is_empty('select * from core.idempotency_keys', 'no stored response is visible if the caller is not identified');
select set_config('request.jwt.claims', '{"sub":"00000000-0000-4000-8000-000000000001"}', true);
select results_eq('select body from core.idempotency_keys', $$values ('1')$$, 'a user sees only their own stored responses');
select throws_ok(
    $$insert into core.idempotency_keys values ('00000000-0000-4000-8000-000000000002', 'mine', 'x', '')$$, '42501', null, 'a caller cannot store a response for another caller'
);
select set_config('request.jwt.claims', '{"api_key_id":"00000000-0000-4000-8000-000000000002"}', true);
select results_eq('select body from core.idempotency_keys', $$values ('2')$$, 'an API key sees only its own stored responses');
select throws_ok('delete from core.idempotency_keys', '42501', null, 'the API cannot delete rows');
reset role;

select is_empty(
    $$select r from unnest(array['web_anon', 'authenticated', 'integrator', 'saferoute_api', 'worker', 'analyst', 'operator']) as r
      where has_table_privilege(r, 'core.idempotency_keys', 'select, insert, update, delete')
      or has_function_privilege(r, 'core.call_once(text, text, text, boolean, text, text, text, text, text, text, json)', 'execute')$$,
    'no other role has access'
);
select is(ops.expire(2, 'idempotency_keys'), 2, 'rows older than a day are deleted in batches');
select is(ops.expire(2, 'idempotency_keys'), 1, 'the last batch deletes the rest');
select results_eq('select body from core.idempotency_keys order by 1', $$values ('1'), ('2')$$, 'rows younger than a day are kept');
