create or replace function core.closed_alarm_event(p_watch core.watches, p_closed_at timestamptz) returns text
language sql stable parallel safe security invoker
as $$
select
    case
        when greatest(core.arrival_due_at(p_watch), core.check_in_due_at(p_watch)) > p_closed_at
            then 'alert_closed_early'
        else 'alert_closed'
    end
$$;

comment on function core.closed_alarm_event(core.watches, timestamptz) is
'Returns the event for a watch whose alarm was ended by anybody but the walker. It goes on only if a deadline was '
'still ahead. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.closed_alarm_event(core.watches, timestamptz) to saferoute_tasks;
