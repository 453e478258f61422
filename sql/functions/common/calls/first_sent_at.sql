create or replace function core.first_sent_at() returns timestamptz
language sql stable parallel safe security invoker
as $$
select nullif(pg_catalog.current_setting('request.first_sent_at', true), '')::timestamptz
$$;

comment on function core.first_sent_at() is
'Returns when the call that the present one may repeat was made (core.judge_repeat), or null if it repeats none. The '
'function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.first_sent_at() to saferoute_api, saferoute_tasks;
