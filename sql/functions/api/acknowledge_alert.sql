create or replace function api.acknowledge_alert(alert_id uuid, news integer default null) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.answer_alert(t.alert_id, t.contact_id, 'acknowledged', 'app', news) from core.visible_alert_id(core.require_user(), alert_id) as t
$$;

comment on function api.acknowledge_alert(uuid, integer) is
'Confirm that you are responding to an alert that you received in the app. The escalation pauses, and the walker and the contacts who were already alerted are notified. If nobody closes the alert, you are asked again after 30 minutes. Send `news` from the response that you have shown: if there is newer bad news, the alert goes on.';
alter function api.acknowledge_alert(uuid, integer) owner to saferoute_api;
grant execute on function api.acknowledge_alert(uuid, integer) to authenticated;
