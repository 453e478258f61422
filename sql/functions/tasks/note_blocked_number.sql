create or replace function tasks.note_blocked_number(p_number text, p_sender text) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_blocked_number(p_number, p_sender)
$$;

comment on function tasks.note_blocked_number(text, text) is
'Records that p_number has blocked SMS from p_sender at the provider (Twilio''s error 21610). Walkers who have this number as a contact can see that it is blocked, and the web page for that contact explains how to unblock our SMS.';
alter function tasks.note_blocked_number(text, text) owner to saferoute_tasks;
grant execute on function tasks.note_blocked_number(text, text) to authenticator, worker;
