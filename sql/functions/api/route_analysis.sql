create or replace function api.route_analysis(analysis_id uuid) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.route_analysis(core.require_user(), route_analysis.analysis_id)
$$;

comment on function api.route_analysis(uuid) is
'Return an analysis that you requested with analyze_route in the last day. `state` is `writing` (a model is still writing texts), `ready`, or `figures` (some texts are built from the crime figures alone, and no model will rewrite them soon). Each stretch has `text`, `findings`, `figures` and `written_by`.';
alter function api.route_analysis(uuid) owner to saferoute_api;
grant execute on function api.route_analysis(uuid) to authenticated;
