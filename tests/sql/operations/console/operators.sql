-- Tests what the operator's console shows when something is wrong with the platform.
select plan(21);

select tests.name_contacts();
reset role;
update core.self_test set started_at = now();
create function pg_temp.worst() returns text[] language sql as $$
select array[c.state, c.says, c.manual] from ops.verdict() as c limit 1
$$;
select is_empty(
    -- Skip "replicas", because it depends on whether the test server has a standby.
    $$select c.concern from ops.concerns() as c where c.state in ('red', 'yellow') and c.concern <> 'replicas'$$,
    'a new installation has no concern'
);

select tests.zoe();
select api.raise_sos('00000000-0000-7000-8000-000000000020');
select api.raise_drill('00000000-0000-7000-8000-000000000021');
select api.start_journey(('00000000-0000-7000-8000-00000000003' || n)::uuid, -77.03, 38.9) from generate_series(1, 3) as n;
select api.start_journey('00000000-0000-7000-8000-000000000034', -77.03, 38.9, started_at => now() - interval '25 hours');
select api.watch_journey('00000000-0000-7000-8000-000000000031');
select api.end_journey('00000000-0000-7000-8000-000000000032');
reset role;
select is(
    (ops.activity() -> 'walks')::jsonb, '{"under_way": 1, "unwatched": 1, "warned": 0, "in_alarm": 0}'::jsonb,
    'watched and unwatched walks are counted, but not ended or abandoned ones'
);
select is(
    (ops.activity() -> 'alerts')::jsonb - 'unanswered_since', '{"open": 1, "unanswered": 1}'::jsonb,
    'an open alert is counted, and a drill is not'
);
delete from core.alert_deliveries
where alert_id = '00000000-0000-7000-8000-000000000021';
update core.alert_deliveries set next_attempt_at = now() - interval '5 minutes'
where channel = 'sms';
select is(
    pg_temp.worst(),
    array[
        'red', 'Messages are late: calls for help (2). The first has waited for 5 minutes.',
        'how-to/look-after-alerts'
    ],
    'delayed alert messages are listed as the most urgent concern'
);
update core.alert_deliveries set is_dead = true, state = 'failed', error = 'the number is blocked'
where channel = 'sms';
select is(
    pg_temp.worst(),
    array['red', 'Messages about alerts that go on were given up: 2.', 'how-to/look-after-alerts'],
    'undeliverable messages (dead letters) of open alerts are the most urgent concern, with a link to the manual'
);
select is(json_array_length(ops.work() -> 'dead_letters'), 2, 'dead letters are listed');
select is_empty(
    $$select l from json_array_elements(ops.work() -> 'dead_letters') as l where l::text ~ '(\+44|Mum|Joe)'$$, 'the list of dead letters does not reveal the recipients'
);

insert into core.outbound_services (service, account, failures, failing_since, error, opened_at, open_until)
values ('sms', 'AC1', 9, '2026-01-01 00:00+00', 'it does not answer', now(), now() + interval '1 minute');
select is(
    (
        select array[c.state, c.says] from ops.verdict() as c
        where c.concern = 'services'
    ),
    array['red', 'sms has failed since 2026-01-01 00:00 UTC: it does not answer'], 'a failing provider is a red concern'
);
select is(ops.work() -> 'services' -> 0 ->> 'state', 'down', 'a failing provider is listed as down');
select tasks.offer_senders('[{"channel": "sms", "provider": "sms", "place": 1, "prefixes": [""], "has_receipts": true}]');
select is((
    select c.state from ops.concerns() as c
    where c.concern = 'services'
), 'red', 'it is red as long as the workers have it');
select tasks.offer_senders('[]');
select is((
    select c.state from ops.concerns() as c
    where c.concern = 'services'
), 'green', 'a provider that was removed from the settings is no concern');

insert into core.ai_spending (feature, period, begins_at, amount) values ('*', 'day', date_trunc('day', now(), 'UTC'), 1.7);
select is(
    (
        select array[c.state, c.says] from ops.verdict() as c
        where c.concern = 'spending'
    ),
    array['yellow', 'Models (*): 1.70 of 2 for a period of day are spent.'], 'a nearly spent model budget is a yellow concern'
);
select is(
    (
        select (b ->> 'left')::numeric from json_array_elements(ops.spending() -> 'models' -> 'budgets') as b
        where b ->> 'period' = 'day'
    ), 0.3, 'the spending page shows what is left of the model budget'
);
select cmp_ok(
    (
        select (b ->> 'spent')::numeric from json_array_elements(ops.spending() -> 'texts' -> 'budgets') as b
        where b ->> 'channel' = 'sms'
    ),
    '>', 0::numeric, 'SMS costs count towards the SMS budget'
);
select cmp_ok((ops.spending() -> 'texts' -> 'days' -> 0 ->> 'messages')::integer, '>', 0, 'the daily figures count today''s messages');

select is(
    (
        select count(*) from json_array_elements(ops.partition_map('journey_points') -> 'periods') as p
        where p ->> 'from' = (now() at time zone 'UTC')::date::text and p ->> 'state' = 'attached'
    ), 1::bigint, 'the partition map shows today''s partition'
);
insert into core.regions (prefix, label) values ('ez3f', 'Porto');
select is(
    (
        select r ->> 'bounds' from json_array_elements(ops.partition_map('crime_data') -> 'regions') as r
        where r ->> 'prefix' = 'ez3f'
    ),
    '[-8.789063,41.132813,-8.437500,41.308594]', 'the partition map shows the bounds of each region'
);
select throws_ok($$select ops.partition_map('users')$$, 'SR018', null, 'partition_map rejects a table that is not partitioned');

select cmp_ok(json_array_length(ops.limits() -> 'rate_limits'), '>', 10, 'rate limits are listed');
select is(ops.limits() -> 'connections' -> 0 ->> 'consumer', 'authenticator', 'connection limits are listed');
select throws_ok($$select ops.incidents_to_moderate('lost', 10)$$, 'SR018', null, 'incidents_to_moderate rejects an unknown state');
