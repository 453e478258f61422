create or replace function tasks.sweep_access(p_now timestamptz default null, p_limit integer default 50)
returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.sweep_access(coalesce(p_now, now()), p_limit)
$$;

comment on function tasks.sweep_access(timestamptz, integer) is
'Does the timed work about access to accounts (see ops.sweep_access). Workers call it every minute. Tests can override the time with p_now.';
alter function tasks.sweep_access(timestamptz, integer) owner to saferoute_tasks;
grant execute on function tasks.sweep_access(timestamptz, integer) to worker;
