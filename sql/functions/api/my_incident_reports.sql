create or replace function api.my_incident_reports() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_incident_reports(core.require_user())
$$;

comment on function api.my_incident_reports() is
'List the incidents that you have reported, newest first. `state` is waiting, accepted, refused or withdrawn; `reason` is what the moderator wrote.';
alter function api.my_incident_reports() owner to saferoute_api;
grant execute on function api.my_incident_reports() to authenticated;
