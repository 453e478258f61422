-- Tests that a program is missed however it ended, until it is removed or its host is drained.
select plan(19);

-- The test server may have only just started, so let a restart take less than that.
update ops.thresholds set amount = 0.001
where name = 'program_absent_red_s';
create function pg_temp.beat(
    p_host text, p_name text, p_manager text, p_is_stopped boolean default false, p_units text[] default null
) returns void language sql as $$
select tasks.note_heartbeat(p_host, p_name, core.kind_of_program(p_name), p_manager, p_is_stopped, p_units)
$$;
create function pg_temp.wait() returns void language sql as $$
update core.programs set counted_from = counted_from - interval '1 second'
$$;
create function pg_temp.missed() returns text language sql as $$
select string_agg(substring(c.says, 'program (.*) for'), ', ' order by c.says) from ops.verdict() as c
where c.concern = 'programs' and c.state = 'red'
$$;
create function pg_temp.missed_later() returns text language sql as $$
select pg_temp.wait();
select pg_temp.missed();
$$;

select core.list_programs('a', 'stack', '{primary,api-1,api-2,sos,gateway}');
select pg_temp.beat('a', n.name, 'stack') from (values ('api-1'), ('api-2')) as n (name);
select is(pg_temp.missed(), null, 'a listed program has time to start');
select is(pg_temp.missed_later(), 'sos on a has not started', 'but is missed if it never does');
select core.list_programs('a', 'stack', '{primary,api-1,api-2,sos,gateway}');
select is(pg_temp.missed(), 'sos on a has not started', 'even if the start is tried again');
select pg_temp.beat('a', 'sos', 'stack');
select pg_temp.beat('a', 'api-2', 'stack', true);
select is(pg_temp.missed(), null, 'a stopped program has time to restart');
select is(pg_temp.missed_later(), 'api-2 on a has been stopped', 'but is missed after that, although its peer runs');
select core.list_programs('a', 'stack', '{primary,api-1,sos,gateway}');
select is(pg_temp.missed_later(), null, 'until the installation has fewer');

select tasks.note_auxiliary_programs('a', 'stack', '{"gateway": false}');
select pg_temp.wait();
select tasks.note_auxiliary_programs('a', 'stack', '{"gateway": false}');
select is(pg_temp.missed(), 'gateway on a has been stopped', 'a stop of the gateway counts from its first report');
select tasks.note_auxiliary_programs('a', 'stack', '{"gateway": true}');
update core.programs set counted_from = now() - interval '1 hour'
where name = 'gateway';
select is(pg_temp.missed(), null, 'a running gateway needs no heartbeat');
select core.list_programs('renamed', 'stack', '{api-1}');
select pg_temp.beat('renamed', 'api-1', 'stack');
select results_eq(
    $$select host from ops.programs where state <> 'removed'$$, array['renamed'], 'a machine can be renamed'
);

delete from core.programs;
select pg_temp.beat('a', 'api', 'systemd', false, '{api}');
select pg_temp.beat('b', 'api', 'systemd', false, '{api,etcd,worker@beat}');
select is(pg_temp.missed_later(), 'worker@beat on b has not started', 'an enabled unit that never starts is missed');
select pg_temp.beat(h.host, 'worker@beat', 'systemd', false, '{api,worker@beat}')
from (values ('a'), ('b')) as h (host);
select tasks.note_readings('b', '[{"probe": "disks", "findings": []}]');
select pg_temp.beat('b', 'api', 'systemd', true, '{api,worker@beat}');
select is(pg_temp.missed_later(), 'api on b has been stopped', 'so is one that is stopped');
select pg_temp.beat('c', 'api', 'systemd', false, '{api}');
select is(pg_temp.missed_later(), 'api on b has been stopped', 'and a further host does not hide it');
select pg_temp.beat('b', 'api', 'systemd');
select pg_temp.beat('b', n.name, 'systemd', true, '{}') from (values ('api'), ('worker@beat')) as n (name);
select is(pg_temp.missed_later(), null, 'a host whose units are disabled and stopped is drained');
select is_empty('select from core.readings', 'and its readings cannot grow old');

delete from core.programs;
select pg_temp.beat(h.host, n.name, null)
from (values ('one'), ('two'), ('one')) as h (host) cross join (values ('api-1'), ('sos')) as n (name);
select pg_temp.beat('two', n.name, null) from (values ('api-1'), ('sos')) as n (name);
select pg_temp.beat('one', 'sos', null, true);
select pg_temp.beat('two', 'sos', null);
select is(pg_temp.missed_later(), 'sos on one has been stopped', 'a program that stops inside a container is missed');
select pg_temp.beat('one', 'api-1', null, true);
select pg_temp.beat('two', 'api-1', null);
select is(pg_temp.missed_later(), null, 'a whole container may exit while another does its work');
select pg_temp.beat('two', n.name, null, true) from (values ('api-1'), ('sos')) as n (name);
select is(pg_temp.missed_later(), 'api-1 on two has been stopped, sos on two has been stopped', 'but not the last one');
select core.list_programs('three', null, '{api-1,sos}');
select pg_temp.beat('three', 'api-1', null);
select is(pg_temp.missed_later(), 'sos on three has not started', 'its successor must start all its programs');
select pg_temp.beat('three', 'sos', null);
select is(pg_temp.missed_later(), null, 'and then replaces it');
