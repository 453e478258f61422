create or replace function tasks.fail_report(p_claim_id uuid, p_error text, p_retry_after interval default null) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_report core.reports;
begin
    update core.reports as r
    set state = case when p_retry_after is null then 'failed' else 'queued' end,
        error = p_error,
        ended_at = case when p_retry_after is null then clock_timestamp() end,
        claim_id = null,
        claimed_until = clock_timestamp() + p_retry_after,
        -- Do not count the attempt if the report is only postponed, because work on it never started.
        attempts = r.attempts - case when p_retry_after is null then 0 else 1 end
    where r.claim_id = p_claim_id and r.state = 'running'
    returning r.* into v_report;
    if found and p_retry_after is not null then
        perform core.enqueue_report(v_report.report_id, v_report.kind, p_retry_after);
    end if;
    return v_report.report_id is not null;
end
$$;

comment on function tasks.fail_report(uuid, text, interval) is
'Mark a report as failed, or queue it again after p_retry_after if that is given. Returns false if another worker now holds the lease or the report was deleted.';
alter function tasks.fail_report(uuid, text, interval) owner to saferoute_tasks;
grant execute on function tasks.fail_report(uuid, text, interval) to worker;
