-- Tests the views that report the health of this server's standbys, using replication slots with no standby connected.
-- tests/integration/operations/test_replication.py covers standbys that are streaming.
select plan(10);

-- Returns the state and problems of one slot. Other slots are ignored, because other tests may stream from this server.
create function pg_temp.of(p_slot text) returns text
language sql as $$
select concat_ws(': ', state, nullif(array_to_string(problems, ' '), ''))
from ops.replication_health where slot = p_slot
$$;

select is(count(*), 0::bigint, 'replay_health is empty on a primary') from ops.replay_health;
select lives_ok(
    $$select pg_create_physical_replication_slot(name, true)
      from (values ('tap_gone'), ('tap_reports')) as t (name)$$,
    'two slots without a standby are created'
);
select matches(pg_temp.of('tap_gone'), '^red: It does not stream', 'a missing standby is red');
select set_config('saferoute.lag_tolerant_replicas', 'analysts, tap_reports', true);
select matches(pg_temp.of('tap_reports'), '^yellow: It does not stream', 'a missing standby is only yellow if it is configured as lag-tolerant');
select results_eq(
    $$select name, link, is_lag_tolerant, wal_status, retained_bytes >= 0
      from ops.replication_health where slot = 'tap_gone'$$,
    $$values ('tap_gone', 'absent', false, 'reserved', true)$$,
    'the view reports how much WAL the slot of a missing standby retains'
);
select results_eq(
    'select * from ops.replication_limits()', $$values ('{analysts,tap_reports}'::text[], 30::float8)$$,
    'the thresholds are reported'
);

set local role operator;
select lives_ok('select * from ops.replication_health', 'an operator can read replication_health');
select lives_ok('select * from ops.replay_health', 'an operator can read replay_health');
reset role;
set local role authenticated;
select throws_ok('select * from ops.replication_health', '42501', null, 'a user cannot read replication_health');
select throws_ok('select * from ops.replay_health', '42501', null, 'a user cannot read replay_health');
reset role;

select pg_drop_replication_slot(slot_name) from pg_replication_slots
where slot_name in ('tap_gone', 'tap_reports');
