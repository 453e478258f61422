create or replace function api.alert_status(alert_id uuid) returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.alert_status(core.require_user(), alert_id)
$$;

comment on function api.alert_status(uuid) is
'Show the current state of an alert. The walker sees every contact, with the state of each message: queued, sent, delivered, read, acknowledged, failed or cancelled. If a contact has closed the alert, closed_by is their name. A contact sees who needs help, where they are, and whether somebody is responding.';
alter function api.alert_status(uuid) owner to saferoute_api;
grant execute on function api.alert_status(uuid) to authenticated;
