create or replace function core.self_test_problem(p_now timestamptz) returns text
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select case
    -- Tests start two minutes apart. After an installation or a restart of PostgreSQL, the first gets as long as any other.
    when t.started_at > p_now + interval '1 minute' then format(
        'The last test is dated %s ahead, so the clock was set back. If no new test starts within a minute, restart the workers.',
        core.format_duration(t.started_at - p_now))
    when p_now - (
        select max(s.at) from unnest(array[t.started_at, t.installed_at, pg_postmaster_start_time()]) as s (at)
        where s.at <= p_now + interval '1 minute'
    ) > core.threshold_time('self_test_missing_red_s') then format(
        'No test has started for %s. %s', core.format_duration(p_now - coalesce(t.started_at, t.installed_at)),
        case
            when (core.queue_state() #>> '{queues,default,oldest_s}')::float8 > 30
                then 'No worker takes tasks from the queue default. Start the workers.'
            else 'The scheduler seems to have stopped, so watched walks raise no alarm. Start worker-beat. If it runs, check the broker and worker-default.'
        end)
    when t.failures >= core.threshold('self_test_red_failures') then format('The last %s tests have failed. %s', t.failures, t.problem)
end
from core.self_test as t
$$;

comment on function core.self_test_problem(timestamptz) is
'Says at which step the self-test of the alarm stops and what to do, or returns null if it needs no attention at the time p_now.';
