create or replace function api.acknowledge_by_link(token text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.answer_alert(l.alert_id, l.contact_id, 'acknowledged', 'link') from core.alert_of_link(token) as l
$$;

comment on function api.acknowledge_by_link(text) is
'Confirm that you are responding to an alert, using the link in its message. No account is needed. The escalation pauses, and the walker and the contacts who were already alerted are notified. If nobody closes the alert, you are asked again after 30 minutes.';
alter function api.acknowledge_by_link(text) owner to saferoute_api;
grant execute on function api.acknowledge_by_link(text) to web_anon, authenticated;
