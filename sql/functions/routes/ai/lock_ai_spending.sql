create or replace function core.lock_ai_spending(p_feature text, p_at timestamptz) returns setof core.ai_spending
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- A single lock for all budgets rules out deadlocks between calls.
    perform pg_advisory_xact_lock(hashtextextended('saferoute ai spending', 0));
    insert into core.ai_spending (feature, period, begins_at)
    select f.feature, p.period, date_trunc(p.period, p_at, 'UTC')
    from unnest(array['*', p_feature]) as f (feature)
    cross join unnest(array['day', 'month']) as p (period)
    on conflict do nothing;
    return query
    select s.*
    from core.ai_spending as s
    where s.feature in ('*', p_feature) and s.begins_at = date_trunc(s.period, p_at, 'UTC');
end
$$;

comment on function core.lock_ai_spending(text, timestamptz) is
'Locks and returns the core.ai_spending rows for the day and the month of p_at, both for the feature p_feature and for all features together. No other transaction can record the cost of a model call until this one ends.';
grant execute on function core.lock_ai_spending(text, timestamptz) to saferoute_tasks;
