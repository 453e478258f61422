create or replace function core.withdraw_incident_report(p_user_id uuid, p_report_id uuid) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_match constant jsonb := jsonb_build_object('report_id', p_report_id, 'user_id', p_user_id);
    v_report core.incident_reports;
begin
    update core.incident_reports as r set
        state = 'withdrawn',
        geom = null,
        note = null,
        reason = null,
        decided_at = now(),
        expires_at = now() + interval '30 days'
    where r.report_id = p_report_id and r.user_id = p_user_id and r.state <> 'withdrawn';
    select r.* into v_report from core.incident_reports as r where r.report_id = p_report_id and r.user_id = p_user_id;
    if not found then
        if ops.record_revocation('incident_reports', v_match) then
            return core.refuse('SR154', format('report %s', p_report_id));
        end if;
        perform core.fail('SR154', format('report %s', coalesce(p_report_id::text, 'null')));
    end if;
    perform ops.record_revocation('incident_reports', v_match, '{state,geom,note,reason}');
    return core.incident_summary(v_report);
end
$$;

comment on function core.withdraw_incident_report(uuid, uuid) is
'Withdraws a user''s incident report. The place and the note are deleted at once, and the report stops affecting the risk at the next core.refresh_risk(). The row is kept for 30 days, so that a delayed retry does not report it again. Raises SR154 if the report is not theirs.';
grant execute on function core.withdraw_incident_report(uuid, uuid) to saferoute_api;
