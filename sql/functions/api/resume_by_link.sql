create or replace function api.resume_by_link(token text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.answer_alert(l.alert_id, l.contact_id, 'not_safe', 'link') from core.alert_of_link(token) as l
$$;

comment on function api.resume_by_link(text) is
'Say that the walker is not safe, using the link in the alert''s message. No account is needed. If you are helping, '
'everybody is alerted again. If `can_reopen` is true, because a contact has closed the alert within the last hour, it '
'is reopened. Otherwise its state stays as it is.';
alter function api.resume_by_link(text) owner to saferoute_api;
grant execute on function api.resume_by_link(text) to web_anon, authenticated;
