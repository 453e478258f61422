create or replace function core.spending_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select
        'spending', case when b.spent >= b.budget then 'red' else 'yellow' end,
        format(
            '%s (%s): %s of %s for a period of %s are spent.',
            initcap(b.kind), b.subject, round(b.spent, 2), b.budget, b.period
        ),
        'Wait for the next period, or raise the budget with ' || case
            when b.kind = 'models' and b.period = 'day'
                then format('`saferoute ai budget %s --day AMOUNT`.', core.shell_word(b.subject))
            when b.kind = 'models' then format('`saferoute ai budget %s --month AMOUNT`.', core.shell_word(b.subject))
            else format(
                '`update core.message_limits set amount = AMOUNT where channel = %L and scope = ''spend'' '
                'and amount = %s`.', b.subject, b.budget
            )
        end
    from core.budgets() as b
    where b.budget > 0 and 100 * b.spent >= core.threshold('budget_yellow_percent') * b.budget
    union all
    select
        'spending', 'yellow',
        format(
            'Accounts with more than %s alerts in 24 hours: %s. The most, %s, are of %s. Their repeated messages wait.',
            min(f.usual), count(*), max(f.alerts), (array_agg(f.user_id order by f.alerts desc))[1]
        ),
        null
    from (
        select a.user_id, s.usual_alerts_a_day as usual, count(*) as alerts
        from core.alerts as a
        cross join core.site as s
        where a.raised_at > now() - interval '1 day' and not a.is_drill and a.user_id is not null
            and coalesce(a.ended_at, 'infinity') > now() - interval '1 day'
        group by a.user_id, s.usual_alerts_a_day
        having count(*) > s.usual_alerts_a_day
    ) as f
    having count(*) > 0;
end
$$;

comment on function core.spending_concerns() is
'Lists the budgets that are nearly spent, and accounts with unusually many alerts, for ops.verdict.';
