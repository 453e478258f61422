create or replace function core.end_watch(p_journey core.journeys, p_has_arrived boolean, p_now timestamptz) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches;
    v_point core.journey_points;
    v_followed record;
begin
    select w.* into v_watch from core.watches as w where w.journey_id = p_journey.journey_id for update;
    if v_watch.state <> 'ended' then
        if p_has_arrived is null then
            -- Read the newest position here, because the periodic check (core.sweep_journeys) may not have processed it
            -- yet.
            v_point := core.newest_point(p_journey);
            v_followed := core.follow_points(v_watch, case when v_point.recorded_at >= v_watch.starts_at then array[v_point] else '{}' end);
            p_has_arrived := (v_followed.watch).arriving_since is not null;
        end if;
        if p_has_arrived and not core.has_open_alert(v_watch) then
            perform core.arrive(v_watch, 'arrived', p_now);
        else
            perform core.move_watch(v_watch, 'ended', 'journey_ended', p_now);
        end if;
    elsif not found then
        -- The walk had no watch, but people with a share link must still learn that it has ended.
        v_watch.journey_id := p_journey.journey_id;
        v_watch.user_id := p_journey.user_id;
        v_watch.state := 'ended';
        v_watch.last_seq := 0;
        perform core.note_journey_event(
            v_watch, 'state', null, case when p_has_arrived then 'arrived' else 'journey_ended' end, null, p_now
        );
    end if;
end
$$;

comment on function core.end_watch(core.journeys, boolean, timestamptz) is
'Ends the watch of a walk that its walker has ended, and notifies its watchers. The end is recorded as an arrival if p_has_arrived is true, or if p_has_arrived is null and the walker is at the destination. An open alert stays open.';
revoke all on function core.end_watch(core.journeys, boolean, timestamptz) from public;
grant execute on function core.end_watch(core.journeys, boolean, timestamptz) to saferoute_api;
