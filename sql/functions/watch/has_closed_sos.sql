create or replace function core.has_closed_sos(p_watch core.watches) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select exists (
    select from core.shown_alerts as a
    where a.journey_id = p_watch.journey_id and a.user_id = p_watch.user_id and a.alert_id is distinct from p_watch.alert_id
        and a.cause = 'sos' and not a.is_drill and a.ended_by_role <> 'walker'
        and a.ended_at > greatest(p_watch.starts_at, p_watch.checked_in_at, p_watch.heard_at, p_watch.created_at)
)
$$;

comment on function core.has_closed_sos(core.watches) is
'Returns true if somebody else has closed an SOS on this walk, and the walker has not been heard since. The next concern then pauses the watch.';
grant execute on function core.has_closed_sos(core.watches) to saferoute_api, saferoute_tasks;
