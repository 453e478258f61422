create or replace function ops.decide_incidents(
    p_report_ids uuid[], p_state text, p_reason text default null, p_by text default null,
    p_decisions_seen integer[] default null
) returns table (report_id uuid, kind text, was text, state text)
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_reason constant text := core.incident_note(left(p_reason, 500));
    v_unknown uuid;
begin
    perform core.require_operator();
    if coalesce(p_state, '') not in ('accepted', 'refused', 'waiting') then
        raise exception using errcode = 'invalid_parameter_value', message = 'The decision on an incident report must be accepted, refused or waiting';
    elsif p_state = 'refused' and v_reason is null then
        raise exception using errcode = 'invalid_parameter_value', message = 'Refusing an incident report needs a reason, which is shown to the person who reported it';
    elsif length(p_reason) > 500 then
        raise exception using errcode = 'invalid_parameter_value', message = 'The reason for the decision must have at most 500 characters';
    end if;
    select u.report_id into v_unknown
    from unnest(p_report_ids) as u (report_id)
    where not exists (select from core.incident_reports as r where r.report_id = u.report_id and r.state <> 'withdrawn')
    limit 1;
    if found then
        perform core.fail('SR163', v_unknown::text);
    end if;
    if p_decisions_seen is not null then
        perform core.require_decisions_seen(p_report_ids, p_decisions_seen, p_state, v_reason);
    end if;
    return query
    with old as (
        select r.report_id, r.state
        from core.incident_reports as r
        where r.report_id = any(p_report_ids) and r.state <> 'withdrawn'
            and (r.state, r.reason) is distinct from (p_state, v_reason)
        order by r.report_id
        for update
    )
    update core.incident_reports as r set
        state = p_state,
        reason = v_reason,
        decided_at = case when p_state <> 'waiting' then now() end,
        expires_at = case when p_state = 'refused' then now() + interval '30 days' else r.reported_at + interval '2 years' end,
        decisions = r.decisions || jsonb_build_object(
            'state', p_state, 'reason', v_reason, 'by', coalesce(p_by, session_user), 'at', now())
    from old as o
    where r.report_id = o.report_id
    returning r.report_id, r.kind, o.state, r.state;
    if found then
        perform core.enqueue_task('bulk', 'refresh_risk', '[]');
    end if;
end
$$;

comment on function ops.decide_incidents(uuid[], text, text, text, integer[]) is
'Accepts or refuses users'' incident reports, or resets them to waiting. Either all are changed or none. A refusal needs p_reason, which the reporter can read. Each decision is logged with its reason, its time and p_by (default: the session user). With p_decisions_seen, it overrules no other decisions than those: see core.require_decisions_seen. Returns the reports that changed, and queues a risk refresh.';
grant execute on function ops.decide_incidents(uuid[], text, text, text, integer[]) to operator, saferoute_api;
