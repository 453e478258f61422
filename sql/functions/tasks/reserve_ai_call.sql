create or replace function tasks.reserve_ai_call(
    p_feature text, p_provider text, p_model text, p_tier text,
    p_input_tokens integer, p_output_tokens integer, p_listed numeric
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.reserve_ai_call(p_feature, p_provider, p_model, p_tier, p_input_tokens, p_output_tokens, p_listed)
$$;

comment on function tasks.reserve_ai_call(text, text, text, text, integer, integer, numeric) is
'Reserves the highest possible cost of a model call in the budgets, before the call is sent. On success, returns call_id, the reserved amount, and nearly_spent (the budgets that this call takes to 80 % or more). Otherwise the field "refused" is "price" (the model has no known price) or "budget" (with retry_after_s).';
alter function tasks.reserve_ai_call(text, text, text, text, integer, integer, numeric) owner to saferoute_tasks;
grant execute on function tasks.reserve_ai_call(text, text, text, text, integer, integer, numeric) to worker;
