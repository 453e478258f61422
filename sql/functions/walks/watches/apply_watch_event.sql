create or replace function core.apply_watch_event(
    p_watch core.watches,
    p_event text,
    p_now timestamptz,
    p_reason text default null,
    out watch core.watches,
    out warning text
)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_applied record;
begin
    perform core.lock_walker(p_watch.user_id);
    select w.* into strict watch from core.watches as w where w.journey_id = p_watch.journey_id for no key update;
    v_applied := core.with_watch_event(watch, p_event, p_now, p_reason);
    watch := core.store_watch(v_applied.watch);
    warning := v_applied.warning;
end
$$;

comment on function core.apply_watch_event(core.watches, text, timestamptz, text) is
'Locks a watch, reads it again, applies an event to it and stores it. Returns the result of core.with_watch_event.';
grant execute on function core.apply_watch_event(core.watches, text, timestamptz, text) to saferoute_api, saferoute_tasks;
