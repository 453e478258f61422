create or replace function core.why_warning_is_over(p_warning core.outbound_messages) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_event constant jsonb := p_warning.parameters -> 'event';
begin
    -- The warnings "late" and "overdue" have the names of the states of which they tell.
    if not exists (
        select from core.watches as w
        where
            w.journey_id = (v_event ->> 'journey_id')::uuid and w.ended_at is null
            and v_event ->> 'event' in (w.state, 'check_in_due')
    ) then
        return 'withheld because the warning is over';
    elsif exists (
        select from core.outbound_messages as m
        where
            m.user_id = p_warning.user_id and m.created_at > p_warning.created_at
            and (m.channel, m.address) = (p_warning.channel, p_warning.address)
            and m.parameters #> '{event,journey_id}' = v_event -> 'journey_id'
            and m.parameters #> '{event,event}' = v_event -> 'event'
    ) then
        return 'withheld because a newer warning replaces it';
    end if;
    return null;
end
$$;

comment on function core.why_warning_is_over(core.outbound_messages) is
'Returns why a warning to a walker is out of date, or null if it is not. She may have answered, or the next warning '
'or the notice of the alarm has taken its place.';
grant execute on function core.why_warning_is_over(core.outbound_messages) to saferoute_tasks;
