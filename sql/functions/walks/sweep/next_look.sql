create or replace function core.next_look(p_watch core.watches, p_now timestamptz) returns timestamptz
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_soon constant timestamptz := core.next_regular_look(p_watch.next_look_at, p_now);
    v_concern record;
    v_warning_at timestamptz;
    v_due_at timestamptz;
begin
    if p_watch.state = 'planned' then
        return p_watch.starts_at;
    elsif p_watch.state in ('late', 'overdue') then
        v_due_at := greatest(p_watch.state_since + p_watch.grace, p_watch.answer_by);
    elsif p_watch.state = 'active' then
        v_concern := core.next_concern(p_watch);
        -- Ignore the deadline for asking "Are you home?" once it has passed. While an alert is open, core.step_watch
        -- does not ask that question, so the deadline stays in the past. Returning it would make every run of
        -- core.sweep_journeys check this journey again.
        if v_concern.cause = 'at_destination' and v_concern.due_at <= p_now then
            return v_soon;
        end if;
        v_warning_at := core.check_in_warning_at(p_watch);
        v_due_at := least(v_concern.due_at, case when v_warning_at > p_now then v_warning_at end);
    end if;
    -- The deadline of a warning that her own alert or another watch holds back stays in the past too.
    if v_due_at <= p_now and not p_watch.is_alarm_due then
        v_due_at := case when not core.is_not_warned(p_watch.user_id) and not core.is_seen_at_door(p_watch) then v_due_at end;
    end if;
    return least(v_soon, v_due_at);
end
$$;

comment on function core.next_look(core.watches, timestamptz) is
'Returns when core.sweep_journeys should next check a watched journey: within 15 s, to read new positions, or sooner if a deadline comes first.';
grant execute on function core.next_look(core.watches, timestamptz) to saferoute_tasks;
