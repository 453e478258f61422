create or replace function api.set_alert_settings(
    countdown_s integer default null,
    cancel_code text default null,
    duress_code text default null,
    current_code text default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.set_alert_settings(core.require_user(), countdown_s, cancel_code, duress_code, current_code)
$$;

comment on function api.set_alert_settings(integer, text, text, text) is
'Change your SOS countdown and codes. Settings that you leave out stay as they are. countdown_s (0 to 60) is how long you can cancel before anybody is alerted. Once cancel_code (4 to 8 digits) is set, it is needed to cancel an alert. duress_code appears to cancel the alert, but warns your contacts that you may have been forced. An empty duress_code removes that code, and an empty cancel_code removes both. Once a code is set, send it as current_code to change these settings.';
alter function api.set_alert_settings(integer, text, text, text) owner to saferoute_api;
grant execute on function api.set_alert_settings(integer, text, text, text) to authenticated;
