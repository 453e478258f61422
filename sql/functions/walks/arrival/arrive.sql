create or replace function core.arrive(p_watch core.watches, p_now timestamptz) returns core.watches
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform core.apply_watch_event(t, 'arrived', p_now) from core.twin_watches(p_watch) as t;
    return core.store_watch((core.with_watch_event(p_watch, 'arrived', p_now)).watch);
end
$$;

comment on function core.arrive(core.watches, timestamptz) is
'Ends a locked watch, and the walker''s other watches with the same destination, as arrived. Stores and returns the watch.';
grant execute on function core.arrive(core.watches, timestamptz) to saferoute_api, saferoute_tasks;
