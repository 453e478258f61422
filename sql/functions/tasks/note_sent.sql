create or replace function tasks.note_sent(
    p_claim_id uuid, p_provider text, p_provider_id text, p_parts integer default null
) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_sent(p_claim_id, p_provider, p_provider_id, p_parts)
$$;

comment on function tasks.note_sent(uuid, text, text, integer) is
'Records that the provider has accepted a claimed delivery. Returns false if another worker now holds the lease.';
alter function tasks.note_sent(uuid, text, text, integer) owner to saferoute_tasks;
grant execute on function tasks.note_sent(uuid, text, text, integer) to worker;
