create or replace function tasks.fail_report(p_claim_id uuid, p_error text, p_retry_after interval default null) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.fail_report(p_claim_id, p_error, p_retry_after)
$$;

comment on function tasks.fail_report(uuid, text, interval) is
'Records why a report failed. With p_retry_after the report is retried, and without it the failure is final. Returns false if the caller no longer holds the lease.';
alter function tasks.fail_report(uuid, text, interval) owner to saferoute_tasks;
grant execute on function tasks.fail_report(uuid, text, interval) to worker;
