-- Only the database's owner role can erase or export a person's data, or read erasure receipts. Operators can see that
-- an erasure took place, but not whose data it concerned.
select plan(45);

select
    is_empty(
        format($$
        select p.oid::regprocedure from pg_proc as p
        where p.proname in (
            'begin_erasure', 'erase_user', 'erase_points', 'erase_rows', 'erase_leftovers', 'finish_erasure', 'note_archive',
            'note_removed', 'remove_erased', 'export_user_data', 'count_user_rows', 'user_archives', 'user_tables', 'user_digest', 'find_erased', 'user_addresses'
        ) and has_function_privilege(%L, p.oid, 'execute')$$, r),
        format('%s calls none of the functions', r)
    )
from unnest('{web_anon,authenticated,integrator,authenticator,saferoute_api,worker,analyst,operator,replicator}'::text[]) as r;

select
    is_empty(
        format($$select c from unnest('{select,insert,update,delete,truncate}'::text []) as c where has_table_privilege(%L, %L, c)$$, r, t),
        format('%s has no right on %s', r, t)
    )
from unnest('{web_anon,authenticated,integrator,authenticator,saferoute_api,worker,analyst,operator,replicator}'::text[]) as r,
    unnest('{core.erasures,core.user_data}'::text[]) as t;

select
    is_empty(
        format($$select 1 where has_table_privilege(%L, 'ops.erasures', 'select')$$, r),
        format('%s does not see the operators'' view', r)
    )
from unnest('{web_anon,authenticated,integrator,authenticator,saferoute_api,worker,analyst,replicator}'::text[]) as r;

insert into core.erasures (user_digest, removed) values (core.user_digest('00000000-0000-4000-8000-000000000001'), '{}');
set local role operator;
select isnt_empty($$select * from ops.erasures where finished_at is null$$, 'an operator can see an unfinished erasure');
select hasnt_column('ops', 'erasures', 'user_digest', 'an operator does not see whose erasure it is');
reset role;

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select throws_ok($$select * from core.erase_user('00000000-0000-4000-8000-000000000002')$$, '42501', null, 'a user cannot call core.erase_user');
select throws_ok($$select * from core.erasures$$, '42501', null, 'a user cannot read receipts');
reset role;
select tests.call_anonymously();
select throws_ok($$select * from core.erase_user('00000000-0000-4000-8000-000000000002')$$, '42501', null, 'an anonymous caller cannot call core.erase_user');
reset role;
set local role analyst;
select throws_ok($$select * from core.erase_user('00000000-0000-4000-8000-000000000002')$$, '42501', null, 'an analyst cannot call core.erase_user');
select throws_ok($$select * from core.user_tables()$$, '42501', null, 'an analyst cannot list the tables with personal data');
reset role;
set local role operator;
select throws_ok($$select * from core.erase_user('00000000-0000-4000-8000-000000000002')$$, '42501', null, 'an operator cannot call core.erase_user');
select throws_ok(
    $$select core.export_user_data('core.journeys', 'user_id', '00000000-0000-4000-8000-000000000002')$$, '42501', null, 'an operator cannot export a person''s data'
);
select throws_ok($$select * from core.erasures$$, '42501', null, 'an operator cannot read receipts');
reset role;
