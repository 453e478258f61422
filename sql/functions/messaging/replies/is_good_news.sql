create or replace function core.is_good_news(p_meaning text) returns boolean
language sql stable parallel safe security invoker
as $$
select p_meaning in ('yes', 'ok', 'coming', 'arrived', 'home', 'safe')
$$;

comment on function core.is_good_news(text) is
'Returns whether a result of core.reply_meaning gives no cause for worry. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.is_good_news(text) to saferoute_tasks;
