create or replace function tasks.finish_self_test(p_alert_id uuid, p_problem text, p_may_wait boolean) returns text
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.finish_self_test(p_alert_id, p_problem, p_may_wait)
$$;

comment on function tasks.finish_self_test(uuid, text, boolean) is
'Records the result of a self-test. Returns passed, failed, waiting or replaced, as ops.finish_self_test describes.';
alter function tasks.finish_self_test(uuid, text, boolean) owner to saferoute_tasks;
grant execute on function tasks.finish_self_test(uuid, text, boolean) to worker;
