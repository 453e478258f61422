-- The privileges of a DBA, who uses the views and procedures of schema ops.
select plan(11);

select is_empty($$select t from tests.tables_of('operator') as t where t not like 'ops.%'$$, 'operators can access only relations in schema ops');
select set_eq(
    $$select f from tests.functions_of('operator') as f where f not like 'ops.%'$$,
    array['core.quarantine_reasons', 'core.leaves', 'core.period_bounds', 'core.self_test_user', 'core.is_unsettled']
    || array['core.threshold', 'core.threshold_time', 'core.severity', 'core.awaits_program'],
    'outside schema ops, operators can call only the functions that the ops views need'
);
select set_eq($$select tests.powers_of('operator')$$, array['pg_read_all_stats'], 'operators can read the server''s statistics, and have no other role');

set local session authorization operator;
select lives_ok($$select * from ops.partition_health$$, 'operators can read the partition health');
select lives_ok($$select * from ops.api_keys$$, 'operators can list API keys');
select lives_ok($$select * from ops.rate_limits$$, 'operators can list rate limits');
select throws_ok($$select * from core.users$$, '42501', null, 'operators cannot read accounts');
select throws_ok($$select * from core.journey_points$$, '42501', null, 'operators cannot read positions');
select throws_ok($$select digest from core.api_keys$$, '42501', null, 'operators cannot read key digests');
select throws_ok($$delete from core.erasures$$, '42501', null, 'operators cannot delete erasure receipts');
select throws_ok($$set role saferoute_owner$$, '42501', null, 'operators cannot become the owner');
reset session authorization;
