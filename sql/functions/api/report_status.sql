create or replace function api.report_status(report_id uuid) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.report_summary(core.own_report(core.require_user(), report_id))
$$;

comment on function api.report_status(uuid) is
'Show the progress of a report. `state` is queued, running, ready or failed (with `error`).';
alter function api.report_status(uuid) owner to saferoute_api;
grant execute on function api.report_status(uuid) to authenticated;
