create or replace function core.has_nothing_due(p_watch core.watches, p_until timestamptz) returns boolean
language sql stable parallel safe security invoker
as $$
select p_watch.state = 'active'
    and coalesce((core.next_concern(p_watch)).due_at > p_until, true)
    and coalesce(core.check_in_warning_at(p_watch) > p_until, true)
    -- An old watch may have to be given up.
    and p_until - p_watch.starts_at < interval '12 hours'
$$;

comment on function core.has_nothing_due(core.watches, timestamptz) is
'Returns true if time alone brings no event for a watch up to p_until, so that the sweep can skip core.step_watch. '
'False is always safe. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.has_nothing_due(core.watches, timestamptz) to saferoute_tasks;
