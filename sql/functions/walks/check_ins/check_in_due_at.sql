create or replace function core.check_in_due_at(p_watch core.watches) returns timestamptz
language sql stable parallel safe security invoker
as $$
select greatest(p_watch.checked_in_at, p_watch.starts_at) + p_watch.check_in_every
$$;

comment on function core.check_in_due_at(core.watches) is
'Returns when the walker''s next check-in is due, or null if the watch has no check-ins. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.check_in_due_at(core.watches) to saferoute_api, saferoute_tasks;
