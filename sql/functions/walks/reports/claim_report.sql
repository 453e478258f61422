create or replace function tasks.claim_report(p_report_id uuid, p_lease interval default '2 minutes') returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_most_attempts constant integer := 3;
    v_report core.reports;
begin
    select r.* into v_report
    from core.reports as r
    where r.report_id = p_report_id and r.state in ('queued', 'running') and r.expires_at > clock_timestamp()
        and coalesce(r.claimed_until, '-infinity') <= clock_timestamp()
    for update skip locked;
    if not found then
        return null;
    elsif v_report.attempts >= v_most_attempts then
        -- Mark the report as failed after too many attempts. Otherwise a report that crashes its worker would crash
        -- every worker in turn.
        update core.reports as r
        set state = 'failed', error = format('It was begun %s times and did not end.', v_most_attempts), ended_at = clock_timestamp()
        where r.report_id = p_report_id;
        return null;
    end if;
    update core.reports as r
    set state = 'running', done = 0, attempts = attempts + 1, claim_id = gen_random_uuid(), claimed_until = clock_timestamp() + p_lease
    where r.report_id = p_report_id
    returning r.* into v_report;
    return json_build_object(
        'report_id', v_report.report_id,
        'user_id', v_report.user_id,
        'kind', v_report.kind,
        'parameters', v_report.parameters,
        'claim_id', v_report.claim_id,
        'asked_at', v_report.asked_at
    );
end
$$;

comment on function tasks.claim_report(uuid, interval) is
'Lease a report to a worker for p_lease. Returns report_id, user_id, kind, parameters, claim_id and asked_at, or null if the report is leased, finished or deleted. A report that was started three times without finishing is marked as failed.';
alter function tasks.claim_report(uuid, interval) owner to saferoute_tasks;
grant execute on function tasks.claim_report(uuid, interval) to worker;
