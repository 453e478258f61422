create or replace function api.report_incident(
    report_id uuid, kind text, lon float8, lat float8, occurred_at timestamptz, note text default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.report_incident(
    core.require_user(), report_id, kind, core.position(report_incident.lon, report_incident.lat), occurred_at, note)
$$;

comment on function api.report_incident(uuid, text, float8, float8, timestamptz, text) is
'Report an incident that happened to you while walking. `kind` is `harassment`, `followed`, `threatened`, `attacked`, `robbed`, `lights_out`, `way_blocked`, `way_unsafe` or `loose_dog`. The report has no effect until a moderator accepts it. Only you and moderators see the exact place and the note. Repeating the call returns the report''s state.';
alter function api.report_incident(uuid, text, float8, float8, timestamptz, text) owner to saferoute_api;
grant execute on function api.report_incident(uuid, text, float8, float8, timestamptz, text) to authenticated;
