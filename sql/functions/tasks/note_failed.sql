create or replace function tasks.note_failed(
    p_claim_id uuid, p_error text, p_retry_after_s float8, p_is_final boolean, p_is_account_problem boolean default false
) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_failed(p_claim_id, p_error, p_retry_after_s, p_is_final, p_is_account_problem)
$$;

comment on function tasks.note_failed(uuid, text, float8, boolean, boolean) is
'Records a failed attempt of a delivery, and schedules a retry unless the failure is final or the attempts are used up. A failure caused by our account at the provider does not count as an attempt. Returns false if another worker now holds the lease.';
alter function tasks.note_failed(uuid, text, float8, boolean, boolean) owner to saferoute_tasks;
grant execute on function tasks.note_failed(uuid, text, float8, boolean, boolean) to worker;
