create or replace function api.my_reports() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_reports(core.require_user())
$$;

comment on function api.my_reports() is
'List the reports that you have requested in the last 7 days, newest first.';
alter function api.my_reports() owner to saferoute_api;
grant execute on function api.my_reports() to authenticated;
