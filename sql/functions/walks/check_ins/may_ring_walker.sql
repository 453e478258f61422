create or replace function core.may_ring_walker(p_watch core.watches) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if core.shows_open_alert(p_watch.user_id, null) or exists (select from core.closed_by_contacts(p_watch)) then
        return false;
    end if;
    return not exists (
        select from core.journey_events as e
        where e.journey_id = p_watch.journey_id and e.event = 'reply' and e.content ? 'is_unclear'
    );
end
$$;

comment on function core.may_ring_walker(core.watches) is
'Returns whether a watch may phone its walker to wake her. It may not during an alert, or once she has written words '
'that we do not understand: she is awake then, and may have asked us not to ring.';
grant execute on function core.may_ring_walker(core.watches) to saferoute_tasks;
