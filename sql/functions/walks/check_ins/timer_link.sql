create or replace function core.timer_link() returns text
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select s.public_url || '/walk#timer' from core.site as s
$$;

comment on function core.timer_link() is
'Returns the address at which the console starts a timer.';
grant execute on function core.timer_link() to saferoute_api, saferoute_tasks;
