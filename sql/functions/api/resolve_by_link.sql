create or replace function api.resolve_by_link(token text, news integer default null) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.answer_alert(l.alert_id, l.contact_id, 'resolved', 'link', news) from core.alert_of_link(token) as l
$$;

comment on function api.resolve_by_link(text, integer) is
'End an alert because you know that the walker is safe, using the link in its message. No account is needed. Everybody who was alerted is notified. If the walker may have been forced to cancel, the alert goes on for the others until a second contact says the same; closed_by_you is true meanwhile. Send `news` from the response that you have shown: if there is newer bad news, the alert goes on.';
alter function api.resolve_by_link(text, integer) owner to saferoute_api;
grant execute on function api.resolve_by_link(text, integer) to web_anon, authenticated;
