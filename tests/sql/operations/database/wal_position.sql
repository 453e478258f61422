-- A server's WAL position, from which consistency tokens and lag are computed.
select plan(6);

select is(p.is_standby, false, 'is_standby is false on a primary') from ops.wal_position() as p;
select is(
    p.timeline, c.timeline_id, 'the timeline is that of the last checkpoint'
) from ops.wal_position() as p, pg_control_checkpoint() as c;
select ok(
    p.lsn between pg_current_wal_flush_lsn() - 1000000::numeric and pg_current_wal_flush_lsn(),
    'wal_position returns the WAL flush position, not the insert position'
) from ops.wal_position() as p;

set local role authenticator;
select lives_ok('select * from ops.wal_position()', 'the API''s login can call wal_position');
reset role;
set local role web_anon;
select throws_ok('select * from ops.wal_position()', '42501', null, 'an anonymous caller cannot call wal_position');
reset role;
set local role authenticated;
select throws_ok('select * from ops.wal_position()', '42501', null, 'a signed-in user cannot call wal_position');
reset role;
