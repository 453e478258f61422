create or replace function core.overdue_work() returns table (kind text, overdue_s float8, problem text)
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
with oldest (kind, due_at, sentence) as (
    -- A watch whose alarm is due keeps its past next_look_at until the alert is raised. A watch can also enter a state
    -- whose deadline has long passed, and the workers are late only from that moment.
    select
        'watches', min(greatest(w.next_look_at, w.state_since)),
        'Watched walks have been waiting for up to %s s to be checked, so their alarms are not raised.'
    from core.watches as w
    where w.next_look_at < statement_timestamp()
    union all
    select 'alerts', min(o.due_at), 'Alerts have been waiting for up to %s s for their next step, so contacts are not told.'
    from core.owed_messages as o
)

select o.kind, l.seconds::float8, case when l.seconds > core.threshold('overdue_work_red_s') then format(o.sentence, round(l.seconds)) end
from oldest as o
cross join lateral (select greatest(extract(epoch from statement_timestamp() - o.due_at), 0)) as l (seconds)
$$;

comment on function core.overdue_work() is
'Returns how many seconds the workers are behind with watches and with alerts, and beyond the threshold a sentence for the operator. It reads the deadlines themselves, because a task that fails or skips a locked row leaves its queue empty.';
grant execute on function core.overdue_work() to saferoute_tasks;
