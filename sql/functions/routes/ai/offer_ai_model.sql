create or replace function tasks.offer_ai_model(
    p_is_review boolean, p_provider text, p_model text,
    p_prompt_version integer, p_is_stand_in boolean
) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
insert into core.ai_models as m (is_review, provider, model, prompt_version, is_stand_in)
values (p_is_review, p_provider, p_model, p_prompt_version, p_is_stand_in)
on conflict (is_review) do update set
    provider = excluded.provider, model = excluded.model, prompt_version = excluded.prompt_version,
    is_stand_in = excluded.is_stand_in, offered_at = excluded.offered_at
-- Workers call this function every 30 s, so skip the update if the stored row is recent and has the same values.
where (m.provider, m.model, m.prompt_version, m.is_stand_in)
    <> (excluded.provider, excluded.model, excluded.prompt_version, excluded.is_stand_in)
    or m.offered_at < clock_timestamp() - interval '20 seconds'
$$;

comment on function tasks.offer_ai_model(boolean, text, text, integer, boolean) is
'Records that a worker can call this model. The model counts as available for the next two minutes (see core.ai_models_on_offer).';
alter function tasks.offer_ai_model(boolean, text, text, integer, boolean) owner to saferoute_tasks;
grant execute on function tasks.offer_ai_model(boolean, text, text, integer, boolean) to worker;
