create or replace function tasks.end_outbound(
    p_service text, p_account text, p_call_id uuid, p_outcome text,
    p_error text default null, p_retry_after interval default null, p_longest interval default '5 s'
) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.end_outbound(p_service, p_account, p_call_id, p_outcome, p_error, p_retry_after, p_longest)
$$;

comment on function tasks.end_outbound(text, text, uuid, text, text, interval, interval) is
'Records the outcome of a call to an external service: answered, limited, failed or unused.';
alter function tasks.end_outbound(text, text, uuid, text, text, interval, interval) owner to saferoute_tasks;
grant execute on function tasks.end_outbound(text, text, uuid, text, text, interval, interval) to worker, authenticator;
