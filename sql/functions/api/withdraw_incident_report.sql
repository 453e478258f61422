create or replace function api.withdraw_incident_report(report_id uuid) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.withdraw_incident_report(core.require_user(), report_id)
$$;

comment on function api.withdraw_incident_report(uuid) is
'Withdraw an incident that you have reported. Its place and note are deleted at once, and it stops affecting the risk within an hour.';
alter function api.withdraw_incident_report(uuid) owner to saferoute_api;
grant execute on function api.withdraw_incident_report(uuid) to authenticated;
