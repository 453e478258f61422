create or replace function core.end_walk_by_link(p_link core.check_in_links, p_code text, p_as_of timestamptz default null) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_warning constant json := core.warning_summary(p_link);
    v_walks constant uuid [] := p_link.journey_id || array(
        select t.journey_id from core.watches as w, core.twin_watches(w) as t where w.journey_id = p_link.journey_id
    );
    v_code text;
begin
    -- If she has no code, any digits would be accepted, and would end an SOS too.
    if not (core.my_alert_settings(p_link.user_id) ->> 'has_code')::boolean then
        p_code := null;
    end if;
    -- Ask again instead of ending the walk without the code, which would wake her contacts.
    if (v_warning ->> 'needs_code')::boolean or p_code <> '' then
        -- The fifth wrong code locks the account's codes. Stop earlier, so that somebody who reads her messages cannot do that.
        if (select core.counted_wrong_codes(s) >= 3 from core.alert_settings as s where s.user_id = p_link.user_id) then
            return core.refuse('SR093', 'Too many wrong codes for a link. Enter the code in the app.');
        end if;
        v_code := core.try_code(p_link.user_id, p_code);
    end if;
    if v_code = 'wrong' then
        return core.refuse_code(p_link.user_id);
    elsif p_code <> '' and exists (
        -- An answer that was delayed on its way must not end a call for help that she has made since.
        select from core.shown_open_alerts as a
        where a.user_id = p_link.user_id and not a.is_drill and 'walker' = any(core.news_since(a.alert_id, p_as_of, false))
    ) then
        perform core.raise_hidden_alert(p_link.user_id, null) where v_code = 'duress';
        perform core.note_overtaken();
        return null;
    elsif (v_warning ->> 'can_end')::boolean
        and (v_code = 'right' or v_code = 'duress' and exists (
            select from core.shown_unsettled_alerts as a where a.user_id = p_link.user_id
        )) then
        -- A code ends all her alerts. Without one that is open, core.end_journey raises the hidden alert, with its walk.
        perform core.end_alerts(p_link.user_id, null, p_code, 'resolved', p_as_of, v_walks);
    end if;
    perform core.end_alerts(p_link.user_id, a.alert_id, p_code, 'resolved', p_as_of, v_walks)
    from core.shown_unsettled_alerts as a
    where (v_warning ->> 'can_end')::boolean and a.user_id = p_link.user_id and not a.is_silent and not a.is_drill
        and (a.ended_at is null or a.cause <> 'sos');
    -- During an alarm the button reads "I am safe", which does not say where she is. Her last position then decides on the arrival.
    perform core.end_journey(p_link.user_id, j.journey_id, null, case when v_warning ->> 'state' <> 'alarm' then true end, p_code)
    from core.journeys as j where j.journey_id = p_link.journey_id and j.erasing_since is null;
    -- Even without an arrival, another watch of the same walk must not raise the next alarm.
    perform core.apply_watch_event(t, 'ended', clock_timestamp())
    from core.watches as w, core.twin_watches(w) as t
    where w.journey_id = p_link.journey_id and v_warning ->> 'state' = 'alarm';
    return null;
end
$$;

comment on function core.end_walk_by_link(core.check_in_links, text, timestamptz) is
'Ends the walk of a check-in link, together with the alarm that its watch has raised. A code ends nothing if she has called for help after p_as_of. Returns the error SR093 if the walker''s cancel code is needed and p_code is not accepted, and otherwise null. The caller must have locked the walker.';
grant execute on function core.end_walk_by_link(core.check_in_links, text, timestamptz) to saferoute_api;
