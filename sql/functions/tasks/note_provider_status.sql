create or replace function tasks.note_provider_status(
    p_provider text, p_provider_id text, p_status text, p_delivery_id uuid default null, p_error text default null,
    p_retry_after_s float8 default null, p_is_account_problem boolean default false
) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_provider_status(p_provider, p_provider_id, p_status, p_delivery_id, p_error, p_retry_after_s, p_is_account_problem)
$$;

comment on function tasks.note_provider_status(text, text, text, uuid, text, float8, boolean) is
'Records a provider''s status report: sent, delivered, read, machine (voicemail answered the call), failed, or blocked (by the recipient). p_delivery_id is our idempotency key, if the callback has it. With p_retry_after_s the failure is temporary, and the message is sent again after that delay. A failure caused by our account at the provider (p_is_account_problem) does not count as an attempt. Returns false if no message matches (yet).';
alter function tasks.note_provider_status(text, text, text, uuid, text, float8, boolean) owner to saferoute_tasks;
grant execute on function tasks.note_provider_status(text, text, text, uuid, text, float8, boolean) to authenticator;
