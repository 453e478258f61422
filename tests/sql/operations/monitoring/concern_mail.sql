-- Tests when the operator is e-mailed about a concern, and when not.
select plan(20);

update core.self_test set started_at = now();
-- Plays a worker's look at this minute, and returns its news. "Replicas" depends on the test server, and is left out.
create function pg_temp.look(p_minute integer, p_findings jsonb default null, p_host text default 'a', p_is_sent boolean default true)
returns text language plpgsql as $$
declare
    v_now constant timestamptz := now() + make_interval(mins => p_minute);
    v_news json;
begin
    if core.begin_concern_look(v_now) is null then
        return 'not due';
    end if;
    v_news := core.note_concerns(p_host, p_findings, v_now);
    if p_is_sent then
        perform core.finish_concern_look(v_now);
    end if;
    return (
        select coalesce(string_agg(concat_ws(' ', n ->> 'news', n ->> 'title'), ', '), '')
        from json_array_elements(v_news) as n where n ->> 'title' <> 'Replicas'
    );
end
$$;
create function pg_temp.disk() returns jsonb language sql as $$
select '[{"subject": "disks", "level": "problem", "text": "Full."}, {"subject": "push", "level": "warning", "text": "None."}]'::jsonb
$$;

update core.self_test set failures = 2;
select is(pg_temp.look(0), '', 'a concern that one look has seen may be a restart');
select is(pg_temp.look(0), 'not due', 'a second scheduler causes no second look');
select ok(core.begin_concern_look(now() - interval '1 s') is null, 'a transaction that began first but arrives second causes none either');
select is(pg_temp.look(1, p_is_sent => false), 'began Self-test of the alarm', 'a concern that lasts is mailed');
select is(pg_temp.look(2), 'not due', 'a look that is still sending is not doubled');
select is(pg_temp.look(6), 'began Self-test of the alarm', 'an e-mail that failed is sent again');
select
    is(
        pg_temp.look(7, f) || pg_temp.look(8, f), '', 'it is mailed once, although check repeats it'
    )
from cast('[{"subject": "self-test", "level": "problem", "text": "Failed. (docs/how-to/watch-the-alarm.md)"}]' as jsonb) as f;
select is(pg_temp.look(1446) || pg_temp.look(1447), 'continues Self-test of the alarm', 'one reminder follows after a day');

update core.self_test set failures = 0;
select pg_temp.look(1448);
update core.self_test set failures = 2;
select is(pg_temp.look(1449) || pg_temp.look(1455), '', 'a concern that comes and goes is not mailed again');
update core.self_test set failures = 0;
select is(pg_temp.look(1456) || pg_temp.look(1461) || pg_temp.look(1462), 'ended Self-test of the alarm', 'its end is mailed once');

select pg_temp.look(1500, pg_temp.disk());
select is(core.begin_concern_look(now() + interval '1501 min') ->> 'is_check_due', 'true', 'a new problem is checked again at once');
select is(pg_temp.look(1506, pg_temp.disk()), 'began disks', 'a problem of check is mailed, and a warning is not');
select is(core.begin_concern_look(now() + interval '1507 min') ->> 'is_check_due', 'false', 'then check runs every ten minutes');
create function pg_temp.disks() returns jsonb language sql as $$
select pg_temp.disk() || '{"subject": "disks", "level": "problem", "text": "The other one is full too."}'
$$;
select is(pg_temp.look(1513, pg_temp.disks()), 'began disks', 'a further problem of a subject that is already red is mailed');
select is(pg_temp.look(1514, pg_temp.disk()) || pg_temp.look(1515, pg_temp.disks()), '', 'it is not mailed again if it comes and goes');
select is(pg_temp.look(1520, '[]', 'b') || pg_temp.look(1530), '', 'another machine cannot end the problem of a disk');
select is(pg_temp.look(1540, '[]') || pg_temp.look(1545), 'ended disks', 'the machine itself can');

select core.enqueue_task('default', 'tidy', '[]');
update pgmq.q_default set vt = vt - interval '5 minutes';
select is(pg_temp.look(1550) || pg_temp.look(1551) || pg_temp.look(3000), 'began Workers', 'a yellow concern gets no reminder');
select core.enqueue_task('alarm', 'sweep', '[]');
update pgmq.q_alarm set vt = vt - interval '5 minutes';
select is(pg_temp.look(3001), 'began Workers', 'it is mailed again when it turns red');
select is(pg_temp.look(0), '', 'a clock that was set back does not stop the looks');
