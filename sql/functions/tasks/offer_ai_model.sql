create or replace function tasks.offer_ai_model(
    p_is_review boolean, p_provider text, p_model text,
    p_prompt_version integer, p_is_stand_in boolean
) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.offer_ai_model(p_is_review, p_provider, p_model, p_prompt_version, p_is_stand_in)
$$;

comment on function tasks.offer_ai_model(boolean, text, text, integer, boolean) is
'Records that a worker can call this model. The model counts as available for the next two minutes.';
alter function tasks.offer_ai_model(boolean, text, text, integer, boolean) owner to saferoute_tasks;
grant execute on function tasks.offer_ai_model(boolean, text, text, integer, boolean) to worker;
