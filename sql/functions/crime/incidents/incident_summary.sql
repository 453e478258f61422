create or replace function core.incident_summary(p_report core.incident_reports) returns json
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'report_id', p_report.report_id,
    'kind', p_report.kind,
    'state', p_report.state,
    'reason', p_report.reason,
    'lon', st_x(p_report.geom),
    'lat', st_y(p_report.geom),
    'occurred_at', p_report.occurred_at,
    'note', p_report.note,
    'reported_at', p_report.reported_at,
    'decided_at', p_report.decided_at
)
$$;

comment on function core.incident_summary(core.incident_reports) is
'Returns an incident report as its author sees it.';
grant execute on function core.incident_summary(core.incident_reports) to saferoute_api;
