-- The privileges of the background workers. They include access to pgmq, the schema of the task queues.
select plan(10);

select is_empty(
    $$select t from tests.tables_of('worker') as t where t not like 'pgmq.%'$$, 'workers can access only their queue''s tables'
);
select is_empty(
    $$select f from tests.functions_of('worker') as f where f not like 'pgmq.%' and f not like 'tasks.%'$$,
    'workers can call only functions in the schemas tasks and pgmq'
);
select is_empty(
    $$select p from tests.powers_of('worker') as p where p <> 'create in pgmq'$$, 'workers cannot become another role'
);
set local session authorization worker;
select throws_ok($$select * from core.outbound_messages$$, '42501', null, 'workers cannot read messages directly');
select throws_ok($$select * from core.contacts$$, '42501', null, 'workers cannot read contacts');
select throws_ok($$select * from core.alert_deliveries$$, '42501', null, 'workers cannot read deliveries directly');
select is(tasks.claim_delivery(gen_random_uuid())::text, null, 'workers can call claim_delivery');
select throws_ok(
    $$select tasks.note_provider_status('twilio', 'SM1', 'read')$$, '42501', null, 'workers cannot record a provider''s status callback'
);
select throws_ok($$select api.my_journeys()$$, '42501', null, 'workers cannot call API functions');
select throws_ok($$set role saferoute_owner$$, '42501', null, 'workers cannot become the owner');
reset session authorization;
