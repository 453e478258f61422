create or replace function api.resume_by_link(token text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.answer_alert(l.alert_id, l.contact_id, 'not_safe', 'link') from core.alert_of_link(token) as l
$$;

comment on function api.resume_by_link(text) is
'Say that the walker is not safe, using the link in the alert''s message. No account is needed. That is bad news, of '
'which all contacts are told, and it ends a pause of the escalation. If `can_reopen` is true, because a contact has '
'closed the alert within the last hour, it is reopened. If a later alert has replaced the closed one, it counts for '
'that one. Any other alert that has ended stays as it is.';
alter function api.resume_by_link(text) owner to saferoute_api;
grant execute on function api.resume_by_link(text) to web_anon, authenticated;
