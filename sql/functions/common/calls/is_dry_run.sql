create or replace function core.is_dry_run() returns boolean
language sql stable parallel safe security invoker
as $$
select pg_catalog.current_setting('request.is_dry_run', true) is not distinct from 'on'
$$;

comment on function core.is_dry_run() is
'Returns whether the current work will be rolled back, as in core.call_undone or a rehearsal. The function sets no '
'search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_dry_run() to saferoute_api, saferoute_auth, saferoute_tasks;
