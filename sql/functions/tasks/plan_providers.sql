create or replace function tasks.plan_providers(p_claim_id uuid, p_providers text[], p_with_receipts text[]) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.plan_providers(p_claim_id, p_providers, p_with_receipts)
$$;

comment on function tasks.plan_providers(uuid, text[], text[]) is
'Records the providers of a claimed message that has more than one. Returns those that may still get it, and the sender that the recipient has blocked, or null if the claim has ended.';
alter function tasks.plan_providers(uuid, text[], text[]) owner to saferoute_tasks;
grant execute on function tasks.plan_providers(uuid, text[], text[]) to worker;
