create or replace function ops.believed_now() returns timestamptz
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select now() - ops.clock_leap()
$$;

comment on function ops.believed_now() is
'Returns now() as if the clock had not just leapt ahead. Whatever deletes data because of its age goes by this time.';
grant execute on function ops.believed_now() to operator, saferoute_api, saferoute_tasks;
