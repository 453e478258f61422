create or replace function ops.fail_self_test(p_problem text) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
update core.self_test as t set started_at = clock_timestamp(), running_id = null, failures = t.failures + 1, problem = p_problem
-- Every scheduler asks for a test once a minute, and their failures count as one.
where t.started_at is null or clock_timestamp() - t.started_at not between '0' and interval '50 s'
$$;

comment on function ops.fail_self_test(text) is
'Counts a self-test that could not begin as failed. It uses only core.self_test, so that it works in a broken schema.';
grant execute on function ops.fail_self_test(text) to saferoute_tasks;
