create or replace function tasks.fail_self_test(p_problem text) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.fail_self_test(p_problem)
$$;

comment on function tasks.fail_self_test(text) is
'Counts a self-test that could not begin as failed.';
alter function tasks.fail_self_test(text) owner to saferoute_tasks;
grant execute on function tasks.fail_self_test(text) to worker;
