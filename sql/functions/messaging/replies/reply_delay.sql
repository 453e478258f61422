create or replace function core.reply_delay() returns interval
language sql stable parallel safe security invoker
as $$
select interval '5 minutes'
$$;

comment on function core.reply_delay() is
'Returns how long before its arrival a reply may have been written. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.reply_delay() to saferoute_tasks;
