-- Tests model budgets: they are never exceeded, and calls with an unknown outcome stay counted.
select plan(41);

create function pg_temp.ask(
    p_listed numeric, p_feature text default 'analysis', p_tier text default 'standard', p_model text default 'light'
) returns jsonb
language sql volatile
as $$
select tasks.reserve_ai_call(p_feature, 'gemini', p_model, p_tier, 1000, 500, p_listed)::jsonb
$$;

create function pg_temp.settle(p_call jsonb, p_input integer, p_cached integer, p_output integer, p_listed numeric) returns numeric
language sql volatile
as $$
select tasks.settle_ai_call((p_call ->> 'call_id')::uuid, p_input, p_cached, p_output, p_listed)
$$;

create function pg_temp.spent(p_period text default 'day') returns numeric
language sql volatile
as $$
select s.amount from core.ai_spending as s
where s.feature = '*' and s.period = p_period and s.begins_at = date_trunc(p_period, clock_timestamp(), 'UTC')
$$;

delete from core.ai_budgets;
insert into core.ai_budgets (feature, period, amount) values ('*', 'day', 1), ('*', 'month', 5);

select is(pg_temp.ask(null) ->> 'refused', 'price', 'a model without a price is refused');
select is_empty('select * from core.ai_calls', 'a refused model call is not recorded');

create temporary table calls as select pg_temp.ask(0.3) as call;
select is(pg_temp.spent(), 0.3, 'the highest possible cost is reserved before a call');
select is((select pg_temp.settle(c.call, 900, 100, 50, 0.1) from calls as c), 0.1, 'settling returns the actual cost');
select is(pg_temp.spent(), 0.1, 'the actual cost replaces the reservation');
select is((select pg_temp.settle(c.call, 900, 100, 50, 0.1) from calls as c), null, 'a call is settled only once');
select is(pg_temp.spent('month'), 0.1, 'the cost also counts for the month');
select is(pg_temp.settle(pg_temp.ask(0.3), null, null, null, null), 0::numeric, 'a call that the provider refuses is free');
select isnt(pg_temp.ask(0.3) ->> 'call_id', null, 'a budget reservation succeeds for a call that will never be settled');
select is(pg_temp.spent(), 0.4, 'the reserved cost of an unsettled call still counts as spent');
select is(
    (select row(s.calls, s.refused, s.unknown_ends, s.spent, s.reserved)::text from ops.ai_spend as s), '(3,1,0,0.1,0.3)',
    'a call that may still be running is not shown as unknown'
);
update core.ai_calls set ends_by = now() - interval '1 s';
select results_eq('select unknown_ends from ops.ai_spend', array[1::bigint], 'after its deadline an unsettled call is shown with an unknown outcome');

-- The warning at 80 %
select is(pg_temp.ask(0.39) -> 'nearly_spent', '[]', 'there is no warning below 80 %');
select is(
    pg_temp.ask(0.01) -> 'nearly_spent', '[{"feature": "*", "period": "day", "needed": 0.8000, "of": 1}]',
    'operators are warned at 80 %'
);
select is(pg_temp.ask(0.01) -> 'nearly_spent', '[]', 'the warning is given only once');
select ok(not core.is_ai_budget_spent('analysis'), 'a budget at 81 % does not count as spent');

-- A spent budget
select is(pg_temp.ask(0.2) ->> 'refused', 'budget', 'a call that could exceed the budget is refused');
select is(pg_temp.spent(), 0.81, 'a refused call costs nothing');
select ok(core.is_ai_budget_spent('analysis'), 'the budget counts as spent after a call was refused');
select ok((pg_temp.ask(0.2) ->> 'retry_after_s')::float8 between 0 and 86400, 'a budget refusal says to retry within a day');
select is(pg_temp.ask(0.19) ->> 'refused', null, 'the budget can be spent to the last cent');
select is(pg_temp.ask(0.0001) ->> 'refused', 'budget', 'the budget cannot be exceeded by a fraction of a cent');

-- Changed budgets
update core.ai_budgets as b set amount = 2
where b.period = 'day';
select is(
    pg_temp.ask(0.7) -> 'nearly_spent', '[{"feature": "*", "period": "day", "needed": 1.7000, "of": 2}]',
    'operators are warned again after a budget was raised'
);
insert into core.ai_budgets values ('analysis', 'month', 1.8);
select is(pg_temp.ask(0.2) ->> 'refused', 'budget', 'a budget that is set later counts what was spent before');
select is(pg_temp.ask(0.2, 'summary') ->> 'refused', null, 'a feature''s budget does not limit other features');
update core.ai_budgets as b set amount = 0.5
where b.feature = 'analysis';
select ok(core.is_ai_budget_spent('analysis'), 'a budget lowered below the spending counts as spent at once');
select is(pg_temp.ask(0.01) ->> 'refused', 'budget', 'the lowered budget refuses calls');
delete from core.ai_budgets as b
where b.feature = 'analysis';
select is(pg_temp.ask(0.01) ->> 'refused', null, 'a deleted budget no longer applies');
delete from core.ai_budgets;
select is(pg_temp.ask(0.01) ->> 'refused', 'budget', 'without any budget every call is refused');
select ok(core.is_ai_budget_spent('analysis'), 'if no budget is configured, is_ai_budget_spent returns true');
insert into core.ai_budgets values ('*', 'day', 99), ('summary', 'day', 0);
select ok(core.is_ai_budget_spent('summary') and not core.is_ai_budget_spent('analysis'), 'a budget of 0 disables only its own feature');
select is(pg_temp.ask(0, 'summary') - 'retry_after_s', '{"refused": "budget", "nearly_spent": []}', 'a budget of 0 also refuses free models');
delete from core.ai_budgets;

-- If the budget refuses a review or an overnight batch, the model calls that users are waiting for can still be made.
insert into core.ai_budgets values ('*', 'day', 3);
insert into core.ai_models values (true, 'gemini', 'strong', 1, false);
select is(pg_temp.ask(2, 'analysis', 'standard', 'strong') ->> 'refused', 'budget', 'a review that would exceed the budget is refused');
select is(pg_temp.ask(9, 'analysis', 'batch') ->> 'refused', 'budget', 'a batch that would exceed the budget is refused');
select ok(not core.is_ai_budget_spent('analysis'), 'users still get texts after a refused review or batch');

-- Prices
select is((pg_temp.ask(0.1, 'analysis', 'batch') ->> 'reserved')::numeric, 0.05, 'a batch call reserves half the standard price');
insert into core.ai_prices (provider, model, valid_from, input, cached_input, output) values
('gemini', 'light', '2020-01-01', 10, 1, 100),
('gemini', 'light', '2021-01-01', 20, 2, 200),
('gemini', 'light', '2999-01-01', 0, 0, 0);
select is((pg_temp.ask(0.1) ->> 'reserved')::numeric, 0.12, 'a price in core.ai_prices replaces the published price from its start date');
select is(pg_temp.settle(pg_temp.ask(null), 1000, 900, 10, null), 0.0058, 'cached input tokens are cheaper');

-- A call in the last second of a month
insert into core.ai_spending (feature, period, begins_at, amount) values
('*', 'day', '2026-01-31 00:00+00', 0.1), ('*', 'month', '2026-01-01 00:00+00', 0.1);
insert into core.ai_calls (
    call_id, feature, provider, model, tier, cost, input_tokens, output_tokens, asked_at, ends_by
) values (gen_random_uuid(), 'analysis', 'gemini', 'other', 'standard', 0.1, 1, 1, '2026-01-31 23:59:59+00', now());
create temporary table before as select pg_temp.spent('month') as amount;
select is(
    (
        select tasks.settle_ai_call(c.call_id, 1, 0, 1, 0.07) from core.ai_calls as c
        where c.model = 'other'
    ),
    0.07, 'a call can be settled after its month has ended'
);
select results_eq(
    $$select s.amount from core.ai_spending as s where s.feature = '*' and s.begins_at < '2026-02-01' order by s.period$$,
    array[0.07, 0.07], 'a late settlement counts for the day and month of the call'
);
select results_eq('select amount from before', array[pg_temp.spent('month')], 'a late settlement does not count for the current month');
