create or replace function core.shown_alert(p_journey core.journeys) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select a.cause
        from core.shown_open_alerts as a
        where a.journey_id = p_journey.journey_id and a.user_id = p_journey.user_id
            and a.state <> 'countdown' and not a.is_silent and not a.is_drill
        order by a.cause = 'sos' desc, a.raised_at desc
        limit 1
    );
end
$$;

comment on function core.shown_alert(core.journeys) is
'Returns the cause of this walk''s open alert if every watcher may see it, and otherwise null. It reveals no alert that the walker''s own phone hides, because the share link may be open on the phone of the person whom the walker fears.';
grant execute on function core.shown_alert(core.journeys) to saferoute_live;
