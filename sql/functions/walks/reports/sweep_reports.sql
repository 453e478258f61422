create or replace function tasks.sweep_reports() returns integer
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_waiting constant interval := '1 minute';
    v_nudged integer;
begin
    with nudged as (
        update core.reports as r
        set nudged_at = clock_timestamp()
        where r.report_id = any(array(
            select o.report_id
            from core.reports as o
            where o.state in ('queued', 'running') and o.expires_at > clock_timestamp()
                and o.nudged_at <= clock_timestamp() - v_waiting
                and coalesce(o.claimed_until, '-infinity') <= clock_timestamp()
            order by o.nudged_at
            limit 1000
            for update skip locked
        ))
        returning r.report_id, r.kind
    )

    select count(*) into v_nudged from nudged as n cross join lateral core.enqueue_report(n.report_id, n.kind);
    return v_nudged;
end
$$;

comment on function tasks.sweep_reports() is
'Enqueue again the unfinished reports whose task or worker was lost. Returns the number enqueued.';
alter function tasks.sweep_reports() owner to saferoute_tasks;
grant execute on function tasks.sweep_reports() to worker;
