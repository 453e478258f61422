create or replace function core.plan_prices_on(p_day date) returns table (provider text, item text, price numeric)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select p.provider, p.item, coalesce(due.price, p.price)
from core.plan_prices as p
left join core.plan_model_prices as stored
    on p.source like 'genai-prices%' and (stored.item, stored.model, stored.price) = (p.item, p.detail, p.price) and stored.valid @> p.as_of
left join core.plan_model_prices as due on (due.item, due.model) = (stored.item, stored.model) and due.valid @> p_day
$$;

comment on function core.plan_prices_on(date) is
'Returns the prices of core.plan_prices on a day. A language model''s price follows core.plan_model_prices, unless an operator has changed the price or its source.';
