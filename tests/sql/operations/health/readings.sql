-- Tests how the verdict judges what hosts report: disks, Redis, certificates and the findings of probes.
select plan(23);

create function pg_temp.report(p_finding jsonb, p_host text default 'a', p_is_scheduled boolean default true)
returns void language sql as $$
select ops.note_readings(
    p_host, jsonb_build_array(jsonb_build_object('probe', p_finding -> 'subject', 'findings', jsonb_build_array(p_finding))),
    p_is_scheduled
)
$$;
create function pg_temp.disk(p_used numeric, p_host text default 'a', p_is_scheduled boolean default true)
returns void language sql as $$
select pg_temp.report(
    jsonb_build_object('subject', 'disks', 'name', '/srv', 'text', 'the disk', 'used', p_used * 1e9, 'capacity', 1e12),
    p_host, p_is_scheduled
)
$$;
create function pg_temp.state(p_subject text, p_host text default null) returns text language sql as $$
select v.state from ops.verdict(p_host => p_host) as v where v.subject = p_subject limit 1
$$;
-- Gives a counter a week of readings, which grow by these GB from day to day.
create function pg_temp.grow(p_counter text, p_steps numeric[]) returns void language sql as $$
delete from core.counter_readings where counter = p_counter;
insert into core.counter_readings (counter, read_at, used)
select p_counter, now() - (10 - s.n) * interval '1 day', 1e9 * sum(s.step) over (order by s.n)
from unnest(p_steps) with ordinality as s (step, n)
$$;

select is(pg_temp.state('disks'), 'unknown', 'a disk that nobody has read is not green');
select pg_temp.disk(950, 'laptop', false);
select is(pg_temp.state('disks') || pg_temp.state('disks', 'laptop'), 'unknownred', 'only a laptop sees its own disk');
select pg_temp.disk(500);
select is(pg_temp.state('disks'), 'green', 'a disk with room is green');
select pg_temp.disk(850);
select is(pg_temp.state('disks'), 'yellow', 'one that fills is yellow');
set role operator;
update ops.thresholds set amount = 84
where name = 'disk_red_percent';
reset role;
select is(pg_temp.state('disks'), 'red', 'a DBA can change a threshold');
select pg_temp.disk(500, 'b');
select alike((
    select v.says from ops.verdict() as v
    where v.subject = 'disks' and v.state = 'red'
), 'On a: %', 'the host is named');
select pg_temp.disk(500);
update core.readings set read_at = now() - interval '16 minutes'
where host = 'b';
select is(pg_temp.state('disks'), 'unknown', 'an old reading of one host is not green');
delete from core.readings
where host = 'b';

update core.self_test set installed_at = now() - interval '1 year';
select pg_temp.grow(core.disk_counter('a', '/srv'), '{0, 0, 300, 0, 0}');
select is(pg_temp.state('disks'), 'green', 'one large import is no trend');
select pg_temp.grow(core.disk_counter('a', '/srv'), '{0, 15, 15, 15, 15}');
select is(
    (
        select v.state || ': ' || v.says from ops.verdict() as v
        where v.subject = 'disks'
    ),
    'yellow: the disk, and grows by 14 GB a day, so it will be full in 33 days.', 'a half empty disk warns weeks ahead'
);
update core.self_test set installed_at = now() - interval '10 days';
select pg_temp.grow('bytes of the database', '{0, 5, 5, 5, 5}');
select pg_temp.grow('bytes of positions', '{0, 4.9, 4.9, 4.9, 4.9}');
select is(pg_temp.state('disks'), 'green', 'positions that will stop growing are no reason for alarm');
select pg_temp.disk(750);
select is(pg_temp.state('disks'), 'yellow', 'unless they fill the disk before the first of them expire');
select tasks.note_counters();
select is(
    (
        select max(r.used) from core.counter_readings as r
        where r.counter = core.disk_counter('a', '/srv')
    ), 750e9,
    'the daily job keeps the size of each disk'
);

select pg_temp.report('{"subject": "Redis memory", "text": "", "used": 96, "capacity": 100}');
select is(pg_temp.state('Redis memory'), 'red', 'a full Redis is red');
select pg_temp.report(jsonb_build_object('subject', 'certificate', 'text', '', 'expires_at', now() + interval '27 days'));
select is(pg_temp.state('certificate'), 'yellow', 'a certificate that was not renewed is yellow');
select pg_temp.report(jsonb_build_object('subject', 'certificate', 'text', '', 'expires_at', now() + interval '13 days'));
select is(pg_temp.state('certificate'), 'red', 'and red in its last two weeks');
select pg_temp.report('{"subject": "e-mail", "level": "problem", "text": "Refused."}');
select is(
    (
        select v.state || ' ' || v.says from ops.verdict(true) as v
        where v.subject = 'e-mail'
    ), 'red Refused.',
    'a provider that fails its probe is urgent'
);
select is(
    (
        select c.says from ops.concerns() as c
        where c.concern = 'e_mail'
    ), '{Refused.}', 'and is on the operator''s page'
);

select throws_ok(
    $$update ops.thresholds set amount = 9999999 where name = 'map_yellow_days'$$, '23514', null,
    'a threshold that would break the verdict is refused'
);
select throws_ok($$delete from ops.thresholds$$, '23001', null, 'and so is deleting one');
select throws_ok($$truncate ops.thresholds$$, '23001', null, 'or all of them');
select throws_ok($$update ops.thresholds set name = name || 's'$$, '23001', null, 'or renaming one');
select lives_ok(
    $$delete from ops.thresholds where false; update ops.thresholds set name = name$$,
    'the statements of a repair, which remove and rename nothing, are allowed'
);
update ops.thresholds set amount = case when name ~ '_percent$' then 100 when name ~ '_days$' then 36500 else 3e9 end;
select lives_ok($$select ops.verdict()$$, 'the largest ones still give a verdict');
