create or replace function api.request_report(report_id uuid, kind text, parameters jsonb default '{}') returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.request_report(core.require_user(), report_id, kind, parameters)
$$;

comment on function api.request_report(uuid, text, jsonb) is
'Request a report, which is generated in the background. `kind` is `journey_report` (HTML with a map), `gpx`, `export` (a ZIP of everything stored about you) or `route_safety`. `journey_report` and `gpx` describe the journey in `parameters.journey_id`. `route_safety` rates up to 500 `parameters.routes`, each `{"route": ..., "at": ...}`. With `parameters.with_walks`, it also includes the walks that safe_routes finds between the ends of each route. The response is the same as from report_status. GET /reports/<report_id> returns the finished report.';
alter function api.request_report(uuid, text, jsonb) owner to saferoute_api;
grant execute on function api.request_report(uuid, text, jsonb) to authenticated;
