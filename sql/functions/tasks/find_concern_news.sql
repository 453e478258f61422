create or replace function tasks.find_concern_news() returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.find_concern_news(now())
$$;

comment on function tasks.find_concern_news() is
'Records the current concerns, and returns the news to e-mail to the operator.';
alter function tasks.find_concern_news() owner to saferoute_tasks;
grant execute on function tasks.find_concern_news() to worker;
