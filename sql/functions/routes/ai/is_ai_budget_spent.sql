create or replace function core.is_ai_budget_spent(p_feature text) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(bool_or(s.amount >= b.amount or s.amount + s.refused > b.amount or b.amount = 0), false)
    or not coalesce(bool_or(b.feature = '*'), false)
from core.ai_budgets as b
left join core.ai_spending as s
    on s.feature = b.feature and s.period = b.period and s.begins_at = date_trunc(b.period, clock_timestamp(), 'UTC')
where b.feature in (p_feature, '*')
$$;

comment on function core.is_ai_budget_spent(text) is
'Returns true if the feature p_feature may make no more model calls. This is the case if its own budget or the overall budget is used up, or has too little left for the model call that was last rejected. It is also the case if no overall budget is set.';
grant execute on function core.is_ai_budget_spent(text) to saferoute_api, saferoute_tasks;
