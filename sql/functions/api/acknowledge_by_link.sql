create or replace function api.acknowledge_by_link(token text, news integer default null) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.answer_alert(l.alert_id, l.contact_id, 'acknowledged', 'link', news) from core.alert_of_link(token) as l
$$;

comment on function api.acknowledge_by_link(text, integer) is
'Confirm that you are responding to an alert, using the link in its message. No account is needed. The escalation pauses, and the walker and the contacts who were already alerted are notified. If nobody closes the alert, you are asked again after 30 minutes. Send `news` from the response that you have shown: if there is newer bad news, the alert goes on.';
alter function api.acknowledge_by_link(text, integer) owner to saferoute_api;
grant execute on function api.acknowledge_by_link(text, integer) to web_anon, authenticated;
