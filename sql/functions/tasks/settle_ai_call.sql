create or replace function tasks.settle_ai_call(
    p_call_id uuid, p_input_tokens integer, p_cached_tokens integer,
    p_output_tokens integer, p_listed numeric
) returns numeric
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.settle_ai_call(p_call_id, p_input_tokens, p_cached_tokens, p_output_tokens, p_listed)
$$;

comment on function tasks.settle_ai_call(uuid, integer, integer, integer, numeric) is
'Replaces a model call''s reservation with its actual cost. A null p_input_tokens means that the provider rejected the call, which is then free.';
alter function tasks.settle_ai_call(uuid, integer, integer, integer, numeric) owner to saferoute_tasks;
grant execute on function tasks.settle_ai_call(uuid, integer, integer, integer, numeric) to worker;
