create or replace function core.answer_warning(
    p_link core.check_in_links, p_may_arrive boolean default true, p_expected_at timestamptz default null
) returns text
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_state text;
begin
    perform core.lock_walker(p_link.user_id);
    select w.state into v_state from core.watches as w where w.journey_id = p_link.journey_id for update;
    if v_state <> 'ended' then
        v_state := core.check_in(p_link.user_id, p_link.journey_id, clock_timestamp(), p_may_arrive, p_expected_at) ->> 'state';
    end if;
    return case
        -- A check-in never ends an alert, because somebody else may be holding the phone.
        when exists (
            select from core.shown_open_alerts as a
            where a.user_id = p_link.user_id and not a.is_silent and not a.is_drill
        ) then 'alarm_raised'
        when coalesce(v_state, 'ended') = 'ended' then 'walk_ended'
        else 'checked_in'
    end;
end
$$;
comment on function core.answer_warning(core.check_in_links, boolean, timestamptz) is
'Checks in a walker who has answered a warning, which is a message that asks them to confirm that they are safe. Returns checked_in, or walk_ended if the watch is over, or alarm_raised if the contacts have already been notified.';
grant execute on function core.answer_warning(core.check_in_links, boolean, timestamptz) to saferoute_api, saferoute_tasks;
