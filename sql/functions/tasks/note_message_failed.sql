create or replace function tasks.note_message_failed(
    p_claim_id uuid, p_error text, p_retry_after_s float8, p_is_final boolean, p_is_account_problem boolean default false
) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_message_failed(p_claim_id, p_error, p_retry_after_s, p_is_final, p_is_account_problem)
$$;

comment on function tasks.note_message_failed(uuid, text, float8, boolean, boolean) is
'Records a failed attempt of a message, and schedules a retry unless the failure is final, the attempts are used up, or the message would expire first. A failure caused by our account at the provider does not count as an attempt.';
alter function tasks.note_message_failed(uuid, text, float8, boolean, boolean) owner to saferoute_tasks;
grant execute on function tasks.note_message_failed(uuid, text, float8, boolean, boolean) to worker;
