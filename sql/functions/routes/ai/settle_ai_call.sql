create or replace function tasks.settle_ai_call(
    p_call_id uuid, p_input_tokens integer, p_cached_tokens integer,
    p_output_tokens integer, p_listed numeric
) returns numeric
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_call core.ai_calls;
    v_cost numeric;
begin
    select c.* into v_call from core.ai_calls as c where c.call_id = p_call_id and c.state = 'reserved' for update;
    if not found then
        return null;
    end if;
    v_cost := case when p_input_tokens is null then 0 else core.ai_cost(
        v_call.provider, v_call.model, v_call.tier, p_input_tokens, p_cached_tokens, p_output_tokens, p_listed, v_call.asked_at
    ) end;
    if v_cost is null then
        -- The cost is unknown because the model's price has been deleted. Leave the call unsettled, so that its
        -- reserved amount still counts against the budgets.
        return null;
    end if;
    update core.ai_calls as c
    set state = case when p_input_tokens is null then 'free' else 'settled' end, cost = v_cost, ended_at = clock_timestamp(),
        input_tokens = coalesce(p_input_tokens, 0), cached_tokens = coalesce(p_cached_tokens, 0),
        output_tokens = coalesce(p_output_tokens, 0)
    where c.call_id = p_call_id;
    perform core.lock_ai_spending(v_call.feature, v_call.asked_at);
    -- Charge the cost to the day and month in which the model call was made, even if they are over.
    update core.ai_spending as s
    set amount = s.amount - v_call.cost + v_cost
    where s.feature in ('*', v_call.feature) and s.begins_at = date_trunc(s.period, v_call.asked_at, 'UTC');
    return v_cost;
end
$$;

comment on function tasks.settle_ai_call(uuid, integer, integer, integer, numeric) is
'Replaces the amount reserved for a model call with its actual cost, computed from the provider''s token counts, and returns that cost in US dollars. A null p_input_tokens means that the provider rejected the call, which is then free. A call with an unknown outcome is never settled, so its reserved amount keeps counting against the budgets. Returns null if the call was already settled.';
alter function tasks.settle_ai_call(uuid, integer, integer, integer, numeric) owner to saferoute_tasks;
grant execute on function tasks.settle_ai_call(uuid, integer, integer, integer, numeric) to worker;
