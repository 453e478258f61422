create or replace function api.alert_by_link(token text) returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.alert_summary_for_contact(l.alert_id, l.contact_id) from core.alert_of_link(token) as l
$$;

comment on function api.alert_by_link(text) is
'Show the alert behind the link in a message, without an account. The response says who needs help, when and where, and whether somebody is responding. While the alert is open, it also has the walker''s battery level, path, planned walk and note.';
alter function api.alert_by_link(text) owner to saferoute_api;
grant execute on function api.alert_by_link(text) to web_anon, authenticated;
