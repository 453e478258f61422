create or replace function core.has_open_alert(p_watch core.watches) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select exists (
    select from core.alerts as a
    where a.user_id = p_watch.user_id
        and a.journey_id = p_watch.journey_id
        and a.ended_at is null
        and a.shown_ended_at is null
        and not a.is_drill
)
$$;

comment on function core.has_open_alert(core.watches) is
'Returns whether the walk has an alert that its walker sees as open. Callers use this to stop an arrival from ending such a walk, which would close its share links and make apps stop sending positions. An alert that the walker was forced to cancel (under duress) secretly stays open, but does not count here, because a watch that kept running would reveal that.';
revoke all on function core.has_open_alert(core.watches) from public;
grant execute on function core.has_open_alert(core.watches) to saferoute_api, saferoute_tasks;
