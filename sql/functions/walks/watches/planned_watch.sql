create or replace function core.planned_watch(p_journey core.journeys, p_now timestamptz) returns core.watches
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_watch core.watches;
begin
    v_watch.journey_id := p_journey.journey_id;
    v_watch.user_id := p_journey.user_id;
    v_watch.state := 'planned';
    v_watch.state_since := p_now;
    v_watch.starts_at := p_now;
    v_watch.last_seq := 0;
    v_watch.is_alarm_due := false;
    v_watch.is_battery_low := false;
    v_watch.is_riding := false;
    v_watch.was_late := false;
    v_watch.is_deadline_estimated := false;
    v_watch.is_deviation_named := false;
    v_watch.is_still_after_named := false;
    v_watch.silence_after := interval '10 minutes';
    v_watch.battery_floor := 15;
    v_watch.grace := interval '5 minutes';
    v_watch.tell_arrival := false;
    return v_watch;
end
$$;

comment on function core.planned_watch(core.journeys, timestamptz) is
'Returns a new watch for a walk, with the default settings. It has no route or deadline yet, and is not stored.';
grant execute on function core.planned_watch(core.journeys, timestamptz) to saferoute_api;
