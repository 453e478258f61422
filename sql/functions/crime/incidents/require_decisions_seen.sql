create or replace function core.require_decisions_seen(
    p_report_ids uuid[], p_decisions_seen integer[], p_state text, p_reason text
) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_report record;
begin
    if exists (
        select from unnest(p_report_ids, p_decisions_seen) as s (report_id, seen)
        where s.report_id is null or s.seen is null
    ) then
        perform core.fail('SR018', 'decisions_seen must have one number for each of report_ids.');
    end if;
    -- The lock makes the second of two simultaneous moderators read the decision of the first.
    for v_report in
        select r.state, r.reason, r.decisions, s.seen
        from core.incident_reports as r
        inner join unnest(p_report_ids, p_decisions_seen) as s (report_id, seen) on s.report_id = r.report_id
        where r.state <> 'withdrawn'
        order by r.report_id
        for update of r
    loop
        -- A decision that changes nothing overrules nobody. It may be a retry.
        continue when (v_report.state, v_report.reason) is not distinct from (p_state, p_reason);
        if jsonb_array_length(v_report.decisions) <> v_report.seen then
            perform core.fail('SR155', format(
                'The report has meanwhile been %s by %s.',
                replace(v_report.state, 'waiting', 'reopened'), v_report.decisions -> -1 ->> 'by'
            ));
        end if;
    end loop;
end
$$;

comment on function core.require_decisions_seen(uuid[], integer[], text, text) is
'Lock incident reports, and raise SR155 if giving one of them p_state and p_reason would overrule a decision that '
'the moderator has not seen. p_decisions_seen has the number of decisions that he has seen on each report.';
