create or replace function api.report_content(report_id uuid) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.report_content(core.require_user(), report_id)
$$;

comment on function api.report_content(uuid) is
'Return a finished report in base64. It comes with its `media_type` and `file_name`. GET /reports/<report_id> returns the file itself.';
alter function api.report_content(uuid) owner to saferoute_api;
grant execute on function api.report_content(uuid) to authenticated;
