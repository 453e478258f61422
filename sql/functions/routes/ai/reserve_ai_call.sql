create or replace function tasks.reserve_ai_call(
    p_feature text, p_provider text, p_model text, p_tier text,
    p_input_tokens integer, p_output_tokens integer, p_listed numeric
) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_told constant numeric := 0.8;
    v_at constant timestamptz := clock_timestamp();
    v_cost constant numeric := core.ai_cost(
        p_provider, p_model, p_tier, p_input_tokens, 0, p_output_tokens, p_listed, v_at);
    v_call_id constant uuid := gen_random_uuid();
    -- Only a rejected call of the usual kind (standard tier, not a review) marks a budget as spent. After a batch or a
    -- review is rejected, the budget may still cover the cheaper calls that users are waiting for.
    v_is_usual constant boolean := p_tier = 'standard' and not exists (
        select from core.ai_models as m where m.provider = p_provider and m.model = p_model and m.is_review);
    v_budget record;
    v_is_allowed boolean := false;
    v_open_at timestamptz;
    v_near jsonb := '[]';
begin
    if v_cost is null then
        return json_build_object('refused', 'price');
    end if;
    for v_budget in
        select
            s.feature, s.period, s.begins_at, s.refused, s.told_of, b.amount,
            s.amount + v_cost as needed,
            s.amount + v_cost > b.amount or b.amount = 0 as is_over,
            (s.begins_at at time zone 'UTC' + ('1 ' || s.period)::interval) at time zone 'UTC' as ends_at
        from core.lock_ai_spending(p_feature, v_at) as s
        inner join core.ai_budgets as b on b.feature = s.feature and b.period = s.period
    loop
        v_is_allowed := v_is_allowed or v_budget.feature = '*';
        if v_budget.is_over then
            v_open_at := greatest(v_open_at, v_budget.ends_at);
        end if;
        if v_is_usual then
            v_budget.refused := case when v_budget.is_over then v_cost end;
        end if;
        if v_budget.needed >= v_told * v_budget.amount and (v_is_usual or not v_budget.is_over)
            and v_budget.amount > 0 and v_budget.told_of is distinct from v_budget.amount then
            v_budget.told_of := v_budget.amount;
            v_near := v_near || jsonb_build_object(
                'feature', v_budget.feature, 'period', v_budget.period,
                'needed', round(v_budget.needed, 4), 'of', v_budget.amount);
        end if;
        update core.ai_spending as s
        set refused = v_budget.refused, told_of = v_budget.told_of
        where s.feature = v_budget.feature and s.period = v_budget.period and s.begins_at = v_budget.begins_at
            and (s.refused, s.told_of) is distinct from (v_budget.refused, v_budget.told_of);
    end loop;
    if v_open_at is not null or not v_is_allowed then
        return json_build_object(
            'refused', 'budget', 'nearly_spent', v_near,
            'retry_after_s', extract(epoch from coalesce(v_open_at, v_at + interval '1 day') - v_at));
    end if;
    update core.ai_spending as s
    set amount = s.amount + v_cost
    where s.feature in ('*', p_feature) and s.begins_at = date_trunc(s.period, v_at, 'UTC');
    insert into core.ai_calls (call_id, feature, provider, model, tier, cost, input_tokens, output_tokens, asked_at, ends_by)
    values (
        v_call_id, p_feature, p_provider, p_model, p_tier, v_cost, p_input_tokens, p_output_tokens, v_at,
        v_at + case p_tier when 'standard' then interval '10 minutes' when 'flex' then '1 hour' else '2 days' end
    );
    return json_build_object('call_id', v_call_id, 'reserved', v_cost, 'nearly_spent', v_near);
end
$$;

comment on function tasks.reserve_ai_call(text, text, text, text, integer, integer, numeric) is
'Reserves the highest possible cost of a model call in the budgets, before the call is sent. On success, returns call_id and the reserved amount. Otherwise the field "refused" is "price" (the model has no known price) or "budget" (with retry_after_s). nearly_spent lists the budgets that are at least 80 % used with this call. Each budget is listed only once per period, unless its amount is changed.';
alter function tasks.reserve_ai_call(text, text, text, text, integer, integer, numeric) owner to saferoute_tasks;
grant execute on function tasks.reserve_ai_call(text, text, text, text, integer, integer, numeric) to worker;
