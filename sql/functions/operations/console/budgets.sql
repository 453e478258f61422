create or replace function core.budgets()
returns table (kind text, subject text, period text, budget numeric, spent numeric)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select 'models', b.feature, b.period, b.amount, coalesce(s.amount, 0)
from core.ai_budgets as b
left join core.ai_spending as s
    on s.feature = b.feature and s.period = b.period and s.begins_at = date_trunc(b.period, clock_timestamp(), 'UTC')
union all
select 'texts', l.channel, core.format_duration(l.period), l.amount, (
    select coalesce(sum(n.amount), 0) from core.message_counts as n
    where n.channel = l.channel and n.scope = 'spend' and n.period = l.period and n.expires_at > clock_timestamp())
from core.message_limits as l
where l.scope = 'spend'
order by 1, 2, 3
$$;

comment on function core.budgets() is
'List each budget and the amount spent. Budgets for AI models are in US dollars, per feature (* is the total) and per UTC day or month. Budgets for messages cover sign-up codes and invitations. They are per channel, in the currency of core.message_costs, and apply to a sliding window whose length is in the column "period".';
