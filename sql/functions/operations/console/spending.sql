create or replace function ops.spending() returns json
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_since constant date := (now() at time zone 'UTC')::date - 29;
begin
    perform core.require_operator();
    return (with spent as (select * from core.message_spending(v_since)) select json_build_object(
        'models', json_build_object(
            'currency', 'USD',
            'budgets', (
                select coalesce(json_agg(json_build_object(
                    'feature', b.subject, 'period', b.period, 'amount', b.budget, 'spent', b.spent,
                    'left', greatest(0, b.budget - b.spent))), '[]')
                from core.budgets() as b
                where b.kind = 'models'
            ),
            'days', (
                select coalesce(json_agg(to_json(d) order by d.day desc, d.cost desc), '[]')
                from (
                    select (c.asked_at at time zone 'UTC')::date as day, c.feature, c.model, count(*) as calls,
                        coalesce(sum(c.cost) filter (where c.state in ('reserved', 'settled')), 0) as cost
                    from core.ai_calls as c
                    where c.asked_at >= v_since::timestamp at time zone 'UTC'
                    group by 1, 2, 3
                ) as d
            )
        ),
        'texts', json_build_object(
            'budgets', (
                select coalesce(json_agg(json_build_object(
                    'channel', b.subject, 'period', b.period, 'amount', b.budget, 'spent', b.spent,
                    'left', greatest(0, b.budget - b.spent))), '[]')
                from core.budgets() as b
                where b.kind = 'texts'
            ),
            'days', (
                select coalesce(json_agg(to_json(d) order by d.day desc, d.channel), '[]')
                from (
                    select s.day, s.channel, sum(s.messages) as messages, sum(s.parts) as parts, sum(s.cost) as cost,
                        coalesce(sum(s.cost) filter (where s.is_alert), 0) as alerts_cost
                    from spent as s
                    group by 1, 2
                ) as d
            ),
            'countries', (
                select coalesce(json_agg(to_json(c) order by c.cost desc, c.country, c.channel), '[]')
                from (
                    select s.country, s.channel, sum(s.messages) as messages, sum(s.parts) as parts, sum(s.cost) as cost
                    from spent as s
                    where s.country is not null
                    group by 1, 2
                ) as c
            ),
            'providers', (
                select coalesce(json_agg(to_json(p) order by p.cost desc, p.provider, p.channel), '[]')
                from (
                    select s.provider, s.channel, sum(s.messages) as messages, sum(s.parts) as parts, sum(s.cost) as cost
                    from spent as s
                    where s.provider is not null
                    group by 1, 2
                ) as p
            )
        ),
        'manual', 'how-to/look-after-spending'
    ));
end
$$;

comment on function ops.spending() is
'Return the cost of AI models and of messages on each of the last 30 UTC days, and how much of every budget is left. Messages are all SMS, voice calls and e-mails, priced per SMS part and country by core.message_costs. Messages about alerts and warnings are counted, but no budget stops them.';
grant execute on function ops.spending() to operator, saferoute_api;
