-- A withdrawn message is never sent, and keeps no secret.
select plan(4);

select core.enqueue_message(null, 'sms', '+44207946012' || n, 'verify', 'en', '{"code": "123456"}')
from generate_series(1, 3) as n;
create temporary view messages as
select
    message_id,
    status,
    parameters ->> 'code' as code,
    right(address, 1)::integer as n
from core.outbound_messages;

select tasks.claim_message(message_id) from messages
where n = 2;
select core.withdraw_message(message_id) from messages
where n in (1, 2);

select results_eq(
    'select status, code from messages where n = 1', $$values ('failed', null)$$,
    'a queued message fails and loses its parameters'
);
select is(tasks.claim_message(message_id)::text, null, 'no worker can claim it') from messages
where n = 1;
select is(status, 'claimed', 'a message that a worker is sending stays claimed') from messages
where n = 2;
select results_eq(
    'select status, code from messages where n = 3', $$values ('queued', '123456')$$, 'other messages stay queued'
);
