create or replace view ops.ai_spend as
select
    (c.asked_at at time zone 'UTC')::date as day,
    c.feature,
    c.provider,
    c.model,
    c.tier,
    count(*) as calls,
    count(*) filter (where c.state = 'free') as refused,
    count(*) filter (where c.state = 'reserved' and c.ends_by < now()) as unknown_ends,
    coalesce(sum(c.cost) filter (where c.state = 'reserved'), 0) as reserved,
    coalesce(sum(c.cost) filter (where c.state = 'settled'), 0) as spent,
    coalesce(sum(c.input_tokens) filter (where c.state = 'settled'), 0) as input_tokens,
    coalesce(sum(c.cached_tokens) filter (where c.state = 'settled'), 0) as cached_tokens,
    coalesce(sum(c.output_tokens) filter (where c.state = 'settled'), 0) as output_tokens
from core.ai_calls as c
group by (c.asked_at at time zone 'UTC')::date, c.feature, c.provider, c.model, c.tier;

comment on view ops.ai_spend is 'Costs of models by day.';
comment on column ops.ai_spend.day is 'The day, in UTC.';
comment on column ops.ai_spend.feature is 'The feature that made the calls.';
comment on column ops.ai_spend.tier is 'The pricing tier. flex and batch cost half as much as standard.';
comment on column ops.ai_spend.refused is 'The number of calls that the provider rejected, which cost nothing.';
comment on column ops.ai_spend.unknown_ends is 'The number of calls with an unknown outcome, which may have been billed.';
comment on column ops.ai_spend.reserved is 'The maximum possible cost of the calls that are in progress or have an unknown outcome.';
comment on column ops.ai_spend.spent is 'The billed cost, calculated from the provider''s token counts.';
comment on column ops.ai_spend.input_tokens is 'Input tokens, including cached ones.';
comment on column ops.ai_spend.output_tokens is 'Output tokens, including reasoning tokens.';
grant select on ops.ai_spend to operator;

create or replace view ops.ai_budgets as
select
    feature,
    period,
    amount
from core.ai_budgets;

comment on view ops.ai_budgets is 'Budgets for models, in US dollars. Operators can change them.';
comment on column ops.ai_budgets.feature is 'The feature that uses the model, such as analysis, or * for the total.';
comment on column ops.ai_budgets.period is 'The budget period: a UTC day or month.';
comment on column ops.ai_budgets.amount is 'The budget, which is never exceeded. 0 blocks all calls.';
grant select, insert, update, delete on ops.ai_budgets to operator;
