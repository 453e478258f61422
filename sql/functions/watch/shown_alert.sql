create or replace function core.shown_alert(p_journey core.journeys) returns text
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select a.cause
from core.alerts as a
where a.journey_id = p_journey.journey_id
    and a.user_id = p_journey.user_id
    and a.state in ('active', 'acknowledged')
    -- Reveal no alert that the walker's own phone hides. The share link may be open on a screen beside the walker, or
    -- on the phone of the person whom the walker fears.
    and a.shown_ended_at is null
    and not a.is_silent
    and not a.is_drill
order by a.cause = 'sos' desc, a.raised_at desc
limit 1
$$;

comment on function core.shown_alert(core.journeys) is
'Returns the cause of this walk''s open alert if every watcher may see it, and otherwise null. Silent alerts, alerts cancelled under duress, drills and alerts in their countdown are hidden.';
revoke all on function core.shown_alert(core.journeys) from public;
grant execute on function core.shown_alert(core.journeys) to saferoute_live;
