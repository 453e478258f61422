create or replace function tasks.finish_concern_look() returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.finish_concern_look(now())
$$;

comment on function tasks.finish_concern_look() is
'Records that the news of tasks.find_concern_news have been e-mailed.';
alter function tasks.finish_concern_look() owner to saferoute_tasks;
grant execute on function tasks.finish_concern_look() to worker;
