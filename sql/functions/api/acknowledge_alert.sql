create or replace function api.acknowledge_alert(alert_id uuid) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.acknowledge_alert(core.require_user(), alert_id)
$$;

comment on function api.acknowledge_alert(uuid) is
'Confirm that you are responding to an alert that you received in the app. The alert then escalates to no further contacts. The walker and the contacts who were already alerted are notified.';
alter function api.acknowledge_alert(uuid) owner to saferoute_api;
revoke all on function api.acknowledge_alert(uuid) from public;
grant execute on function api.acknowledge_alert(uuid) to authenticated;
