-- Tests when the operator is e-mailed about a concern, and when not.
select plan(18);

update core.self_test set started_at = now();
-- Plays a worker's look at this minute, and returns its news. "Replicas" depends on the test server, and is left out.
create function pg_temp.look(p_minute integer, p_is_sent boolean default true)
returns text language plpgsql as $$
declare
    v_now constant timestamptz := now() + make_interval(mins => p_minute);
    v_news json;
begin
    if core.claim_concern_look(v_now) is null then
        return 'not due';
    end if;
    v_news := core.find_concern_news(v_now);
    if p_is_sent then
        perform core.finish_concern_look(v_now);
    end if;
    return (
        select coalesce(string_agg(concat_ws(' ', n ->> 'news', n ->> 'title'), ', '), '')
        from json_array_elements(v_news) as n where n ->> 'title' <> 'Replicas'
    );
end
$$;
create function pg_temp.disks(p_full integer) returns void language sql as $$
select ops.note_readings('a', jsonb_build_array(jsonb_build_object('probe', 'disks', 'findings', jsonb_agg(
    jsonb_build_object('subject', 'disks', 'text', n, 'capacity', 100, 'used', case when n <= p_full then 99 else 1 end)
))), true)
from generate_series(1, 2) as n
$$;
update core.self_test set passed_at = now(), duration = '1 s';

update core.self_test set failures = 2;
select is(pg_temp.look(0), '', 'a concern that one look has seen may be a restart');
select is(pg_temp.look(0), 'not due', 'a second scheduler causes no second look');
select ok(core.claim_concern_look(now() - interval '1 s') is null, 'a transaction that began first but arrives second causes none either');
select is(pg_temp.look(1, p_is_sent => false), 'began Self-test of the alarm', 'a concern that lasts is mailed');
select is(pg_temp.look(2), 'not due', 'a look that is still sending is not doubled');
select is(pg_temp.look(6), 'began Self-test of the alarm', 'an e-mail that failed is sent again');
select is(pg_temp.look(7) || pg_temp.look(8), '', 'it is mailed once');
select is(pg_temp.look(1446) || pg_temp.look(1447), 'continues Self-test of the alarm', 'one reminder follows after a day');

update core.self_test set failures = 0;
select pg_temp.look(1448);
update core.self_test set failures = 2;
select is(pg_temp.look(1449) || pg_temp.look(1455), '', 'a concern that comes and goes is not mailed again');
update core.self_test set failures = 0;
select is(pg_temp.look(1456) || pg_temp.look(1461) || pg_temp.look(1462), 'ended Self-test of the alarm', 'its end is mailed once');

select pg_temp.disks(1);
select is(pg_temp.look(1500) || pg_temp.look(1501), 'began Disks', 'the reading of a host is mailed');
select pg_temp.disks(2);
select is(pg_temp.look(1513), 'began Disks', 'a further problem of a subject that is already red is mailed');
select pg_temp.disks(1);
select pg_temp.look(1514);
select pg_temp.disks(2);
select is(pg_temp.look(1515), '', 'it is not mailed again if it comes and goes');
update core.readings set read_at = now() - interval '1 hour';
select is(pg_temp.look(1520) || pg_temp.look(1530), '', 'a problem does not end because its host falls silent');
select pg_temp.disks(0);
select is(pg_temp.look(1540) || pg_temp.look(1545), 'ended Disks', 'it ends with a good reading');

select core.enqueue_task('default', 'tidy', '[]');
update pgmq.q_default set vt = vt - interval '5 minutes';
select is(pg_temp.look(1550) || pg_temp.look(1551) || pg_temp.look(3000), 'began Workers', 'a yellow concern gets no reminder');
select core.enqueue_task('alarm', 'sweep', '[]');
update pgmq.q_alarm set vt = vt - interval '5 minutes';
select is(pg_temp.look(3001), 'began Workers', 'it is mailed again when it turns red');
select is(pg_temp.look(0), '', 'a clock that was set back does not stop the looks');
