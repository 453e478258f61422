create or replace function tasks.begin_self_test() returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.begin_self_test()
$$;

comment on function tasks.begin_self_test() is
'Starts a self-test of the alarm. Returns the account and the id of the SOS to send, or null if no test is due.';
alter function tasks.begin_self_test() owner to saferoute_tasks;
grant execute on function tasks.begin_self_test() to worker;
