-- Budgets for AI models of external providers, and the cost of each call. Amounts are in US dollars, as providers bill
-- them.
create table if not exists core.ai_budgets (
    feature text not null check (feature ~ '^(\*|[a-z_]+)$'),
    period text not null check (period in ('day', 'month')),
    amount numeric not null check (amount >= 0 and amount < 'infinity'),
    primary key (feature, period)
);
comment on table core.ai_budgets is 'Budgets for AI models, in US dollars. A call must fit within every budget that applies to it. No call is allowed unless there is a total budget (feature *). Edit the rows to set your own budgets.';
comment on column core.ai_budgets.feature is 'The feature that uses the model, such as analysis, or * for the total.';
comment on column core.ai_budgets.period is 'The budget period: a UTC day or month.';
comment on column core.ai_budgets.amount is 'The budget, which is never exceeded. 0 blocks all calls.';
insert into core.ai_budgets (feature, period, amount) values
('*', 'day', 2), ('*', 'month', 30)
on conflict (feature, period) do nothing;

create table if not exists core.ai_spending (
    feature text not null,
    period text not null,
    begins_at timestamptz not null,
    amount numeric not null default 0,
    refused numeric,
    told_of numeric,
    primary key (feature, period, begins_at)
);
comment on table core.ai_spending is 'Costs of AI models by day and month. They include the amounts reserved for calls whose cost is not known yet. Costs are counted even without a budget, so that a budget that is set later takes earlier spending into account.';
comment on column core.ai_spending.feature is 'The feature that used the model, or * for the total.';
comment on column core.ai_spending.begins_at is 'Start of the day or month, UTC.';
comment on column core.ai_spending.refused is 'The cost of the last call that the budget rejected; null if a later call was allowed.';
comment on column core.ai_spending.told_of is 'The budget''s amount when operators were last warned that it is nearly spent. They are warned again in the same period only if the amount changes.';

create table if not exists core.ai_prices (
    provider text not null,
    model text not null,
    valid_from timestamptz not null,
    input numeric not null check (input >= 0),
    cached_input numeric not null check (cached_input >= 0),
    output numeric not null check (output >= 0),
    primary key (provider, model, valid_from)
);
comment on table core.ai_prices is 'Your own model prices, which override the published ones. They are in US dollars per million tokens.';
comment on column core.ai_prices.provider is 'The provider''s name as in SAFEROUTE_AI_PROVIDER, or stand-in for the imitation model that is used locally.';
comment on column core.ai_prices.valid_from is 'When the price takes effect. The most recent row that has taken effect applies.';
comment on column core.ai_prices.cached_input is 'The price of input tokens that the provider served from its cache.';
insert into core.ai_prices (provider, model, valid_from, input, cached_input, output) values
('stand-in', 'stand-in-light', '2026-01-01 00:00+00', 0.3, 0.03, 2.5),
('stand-in', 'stand-in-strong', '2026-01-01 00:00+00', 1.5, 0.15, 7.5)
on conflict (provider, model, valid_from) do nothing;

create table if not exists core.ai_calls (
    call_id uuid primary key,
    feature text not null check (feature ~ '^[a-z_]+$'),
    provider text not null,
    model text not null,
    tier text not null check (tier in ('standard', 'flex', 'batch')),
    state text not null default 'reserved' check (state in ('reserved', 'settled', 'free')),
    cost numeric not null check (cost >= 0),
    input_tokens integer not null,
    cached_tokens integer not null default 0,
    output_tokens integer not null,
    asked_at timestamptz not null default clock_timestamp(),
    ends_by timestamptz not null,
    ended_at timestamptz,
    check ((state = 'reserved') = (ended_at is null))
);
comment on table core.ai_calls is 'Every call to a model. The row is written before the call is sent, so that no cost is missed.';
comment on column core.ai_calls.feature is 'The feature that made the call.';
comment on column core.ai_calls.tier is 'The pricing tier. flex and batch cost half as much as standard.';
comment on column core.ai_calls.state is 'One of reserved (in progress, or it is unknown whether the provider billed it), settled (billed) or free (the provider rejected it at no cost).';
comment on column core.ai_calls.cost is 'The maximum possible cost while the call is reserved, and the actual cost afterwards.';
comment on column core.ai_calls.input_tokens is 'Input tokens, including cached ones, as the provider counted them. While the call is reserved, it is an upper bound.';
comment on column core.ai_calls.output_tokens is 'Output tokens, including reasoning tokens, as the provider counted them. While the call is reserved, it is an upper bound.';
comment on column core.ai_calls.ends_by is 'The call''s deadline. If it is still reserved after this time, its outcome is unknown.';
comment on column core.ai_calls.ended_at is 'When the call''s cost became known.';
create index if not exists ai_calls_asked on core.ai_calls (asked_at);

grant select, insert, update on core.ai_calls, core.ai_spending to saferoute_tasks;
grant select on core.ai_budgets, core.ai_prices to saferoute_tasks;
grant select on core.ai_budgets, core.ai_spending to saferoute_api;
