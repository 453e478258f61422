create or replace function core.end_needs_code(
    p_watch core.watches, p_is_there boolean, p_is_far boolean
) returns boolean
language sql stable parallel safe security invoker
as $$
select p_watch.state not in ('planned', 'ended') and not p_is_there
    and (p_is_far or p_watch.state <> 'active' or core.walk_was_late(p_watch))
$$;

comment on function core.end_needs_code(core.watches, boolean, boolean) is
'Returns whether a walker who has a cancel code needs it to end this watch without worrying her contacts. The '
'function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.end_needs_code(core.watches, boolean, boolean) to saferoute_api;
