create or replace function tasks.note_provider_failed(p_claim_id uuid, p_provider text, p_error text, p_is_final boolean) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_provider_failed(p_claim_id, p_provider, p_error, p_is_final)
$$;

comment on function tasks.note_provider_failed(uuid, text, text, boolean) is
'Records that one of several providers did not take a claimed message, and renews the lease for the next provider.';
alter function tasks.note_provider_failed(uuid, text, text, boolean) owner to saferoute_tasks;
grant execute on function tasks.note_provider_failed(uuid, text, text, boolean) to worker;
