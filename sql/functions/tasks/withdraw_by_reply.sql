create or replace function tasks.withdraw_by_reply(p_number text, p_text text, p_sender text default null) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.withdraw_by_reply(p_number, p_text, p_sender)
$$;

comment on function tasks.withdraw_by_reply(text, text, text) is
'Processes an SMS from p_number to our number p_sender if it says STOP, CANCEL, START or a similar keyword. The caller must have verified the callback''s signature. Returns true if we must not reply, because the provider replies itself or would reject our SMS.';
alter function tasks.withdraw_by_reply(text, text, text) owner to saferoute_tasks;
grant execute on function tasks.withdraw_by_reply(text, text, text) to authenticator;
