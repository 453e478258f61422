create or replace function core.check_in_warning_at(p_watch core.watches) returns timestamptz
language sql stable parallel safe security invoker
as $$
select greatest(p_watch.checked_in_at, p_watch.starts_at) + p_watch.check_in_every
    - least(interval '2 minutes', p_watch.check_in_every / 4)
$$;

comment on function core.check_in_warning_at(core.watches) is
'Returns when to remind the walker of the next check-in: two minutes before it is due, or a quarter of the check-in interval if that is less. Returns null if the watch has no check-ins. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.check_in_warning_at(core.watches) to saferoute_tasks;
