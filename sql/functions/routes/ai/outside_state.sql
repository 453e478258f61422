create or replace function tasks.outside_state() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'budgets', (
        select coalesce(json_agg(json_build_object(
            'feature', b.feature, 'period', b.period, 'budget', b.amount, 'spent', coalesce(s.amount, 0))), '[]')
        from core.ai_budgets as b
        left join core.ai_spending as s
            on s.feature = b.feature and s.period = b.period and s.begins_at = date_trunc(b.period, now(), 'UTC')
    ),
    'calls', (
        select json_object_agg(n.state, (
            select count(*) from core.ai_calls as c where c.state = n.state and c.asked_at >= date_trunc('day', now(), 'UTC')))
        from unnest(array['reserved', 'settled', 'free']) as n (state)
    ),
    'unknown_ends', (
        select count(*)
        from core.ai_calls as c
        where c.state = 'reserved' and c.ends_by < now() and c.asked_at >= date_trunc('month', now(), 'UTC')
    ),
    'closed', (
        select coalesce(json_object_agg(s.service, s.is_closed), '{}')
        from (
            select o.service, bool_or(o.opened_at is not null) as is_closed
            from core.outbound_services as o
            group by o.service
        ) as s
    )
)
$$;

comment on function tasks.outside_state() is
'Returns the values of the monitoring metrics about external services. They are the AI budgets and spending, today''s model calls by state, and the number of this month''s model calls whose outcome is unknown. The key "closed" maps each service to true if its circuit breaker is blocking calls to it.';
alter function tasks.outside_state() owner to saferoute_tasks;
grant execute on function tasks.outside_state() to worker;
