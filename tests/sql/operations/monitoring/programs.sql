-- Tests which silences and stops of programs are concerns.
select plan(19);

-- The test server may have only just started.
update ops.thresholds set amount = 0.001
where name = 'program_absent_red_s';
create function pg_temp.beat(p_host text, p_name text, p_is_stopped boolean default false) returns void
language sql as $$
select tasks.note_heartbeat(p_host, p_name, regexp_replace(p_name, '-\d$', ''), 'systemd', p_is_stopped)
$$;
create function pg_temp.pass(p_time interval) returns void language sql as $$
update core.programs set heard_at = heard_at - p_time, counted_from = counted_from - p_time
$$;
-- Lets time pass, while only worker-beat on the host a is heard.
create function pg_temp.wait(p_seconds integer) returns void language plpgsql as $$
begin
    for second in 1..p_seconds loop
        perform pg_temp.pass('1 second');
        perform pg_temp.beat('a', 'worker-beat');
    end loop;
    -- Nobody was last heard before the test server started.
    update core.programs set heard_at = greatest(heard_at, now());
end
$$;
create function pg_temp.concerns() returns text language sql as $$
select string_agg(c.says || ' ' || c.remedy, ' ' order by c.says) from ops.verdict() as c
where c.concern = 'programs' and c.state = 'red'
$$;

select is(pg_temp.concerns(), null, 'the programs of a release without heartbeats are no concern');
select is((
    select c.state from ops.concerns() as c
    where c.concern = 'programs'
), 'unknown', 'but they are not green');
select pg_temp.beat(h.host, 'api-1') from (values ('a'), ('b'), ('a')) as h (host);
select is(current_setting('synchronous_commit'), 'off', 'a heartbeat waits for no standby');
select pg_temp.wait(17);
select is(pg_temp.concerns(), null, 'a silence of 17 s is no concern');
select pg_temp.beat('a', 'api-1');
select pg_temp.wait(2);
select alike(
    pg_temp.concerns(),
    'The program api-1 on b has been silent for 19 seconds. %`systemctl restart saferoute-api-1`%'
    '`select ops.forget_programs(''b'', ''api-1'')`.',
    'a silence of 19 s is, although a peer is heard'
);
set role operator;
select is(ops.forget_programs('b'), 1, 'an operator forgets a lost host');
select is((
    select state from ops.programs
    where host = 'b'
), 'removed', 'and sees its program as removed');
reset role;
select is(pg_temp.concerns(), null, 'which ends the concern');

select ops.forget_programs('a', 'api-1');
select pg_temp.beat('a', 'sos', true);
select ops.forget_programs('a', 'sos');
select pg_temp.wait(1);
select alike(
    pg_temp.concerns(),
    'No program of the kind api runs. The last one was api-1 on % saferoute-api-1` on that host.',
    'the last API process must not be removed, but the lane may'
);
select ops.forget_programs(host) from (values ('a'), ('b')) as h (host);
select is(pg_temp.concerns(), null, 'after a restore has forgotten all programs, they have time to start');
select pg_temp.beat('a', 'api-2');
select pg_temp.wait(1);
select is(pg_temp.concerns(), null, 'another one can do its work');

select pg_temp.pass('1 hour');
select pg_temp.beat('a', 'worker-beat');
select is(pg_temp.concerns(), null, 'after an outage or a leap of the clock, programs have time to report');
select pg_temp.wait(19);
select alike(pg_temp.concerns(), 'The program api-2 on a %', 'but one that does not is named');

select pg_temp.beat('a', 'api-2');
select pg_temp.pass('-1 hour');
select is(pg_temp.concerns(), null, 'a clock that is set back is no concern of the programs');
select pg_temp.wait(20);
select alike(pg_temp.concerns(), 'The program api-2 on a %', 'and hides no dead program');

select tasks.note_heartbeat(h.host, 'api-2', 'api', null, false) from (values ('a'), ('container')) as h (host);
select pg_temp.wait(19);
select pg_temp.beat('container', 'api-2');
select is(pg_temp.concerns(), null, 'a new container replaces one that has only just been killed');

update core.programs set heard_at = '2020-01-01', counted_from = '2020-01-01'
where not is_wanted;
select pg_temp.beat('a', 'api-3');
select set_eq(
    $$select name from ops.programs where state = 'removed'$$, array['sos'],
    'a new program deletes the long-removed ones of its kind'
);

update core.programs set heard_at = '2020-01-01', counted_from = '2020-01-01';
update ops.thresholds set amount = 1
where name = 'program_silent_red_s';
select alike(pg_temp.concerns(), 'The program api-2 %', 'it is a concern if all programs are silent');
update ops.thresholds set amount = 1000000
where name = 'program_absent_red_s';
select is(pg_temp.concerns(), null, 'except while they may still be starting after PostgreSQL');
