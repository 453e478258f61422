-- A SECURITY DEFINER function enqueues a task in the same transaction as the change that causes it. The roles that own
-- such functions may therefore enqueue tasks, but clients may not.
select plan(9);

set local role saferoute_api;
select lives_ok(
    $$select core.enqueue_task('alarm', 'deliver', '["00000000-0000-4000-8000-000000000001"]')$$,
    'the API''s role can enqueue an alarm task'
);
select throws_ok('select message from pgmq.q_alarm', '42501', null, 'the API''s role cannot read the alarm queue');
select throws_ok('delete from pgmq.q_alarm', '42501', null, 'the API''s role cannot delete from the alarm queue');
select throws_ok($$select core.enqueue_task('other', 'deliver', '[]')$$, '42P01', null, 'an unknown queue is rejected');
set local role saferoute_auth;
select lives_ok($$select core.enqueue_task('default', 'send_message', '[1]')$$, 'the auth role can enqueue a message task');
set local role saferoute_tasks;
select lives_ok(
    $$select core.enqueue_task('bulk', 'export', '["\u00e9", 2]', '1 hour')$$, 'the tasks role can enqueue a delayed bulk task'
);
set local role authenticated;
select throws_ok($$select core.enqueue_task('alarm', 'deliver', '[]')$$, '42501', null, 'a signed-in user cannot enqueue a task directly');
reset role;

-- The task can be read within this transaction, because pgmq compares its visibility time with the wall clock and not
-- with now().
select is(
    (
        select convert_from(decode(r.message ->> 'body', 'base64'), 'UTF8')::jsonb
        from pgmq.read('alarm', 30, 10) as r
    ),
    '[["00000000-0000-4000-8000-000000000001"], {}, {"callbacks": null, "errbacks": null, "chain": null, "chord": null}]',
    'the queued message has the arguments in Celery''s format'
);
select is_empty($$select * from pgmq.read('bulk', 30, 10)$$, 'a delayed task cannot be read early');
