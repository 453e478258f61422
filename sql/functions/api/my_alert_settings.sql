create or replace function api.my_alert_settings() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_alert_settings(core.require_user())
$$;

comment on function api.my_alert_settings() is
'Show your SOS settings. countdown_s is how long you can cancel before anybody is alerted. has_code says whether a code is needed to cancel.';
alter function api.my_alert_settings() owner to saferoute_api;
grant execute on function api.my_alert_settings() to authenticated;
