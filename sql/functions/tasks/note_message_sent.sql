create or replace function tasks.note_message_sent(p_claim_id uuid, p_provider text, p_provider_id text) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_message_sent(p_claim_id, p_provider, p_provider_id)
$$;

comment on function tasks.note_message_sent(uuid, text, text) is
'Records that the provider has accepted a claimed message. Returns false if another worker now holds the lease.';
alter function tasks.note_message_sent(uuid, text, text) owner to saferoute_tasks;
grant execute on function tasks.note_message_sent(uuid, text, text) to worker;
