create or replace function tasks.withdraw_by_reply(p_number text, p_text text, p_sender text default null) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.withdraw_by_reply(p_number, p_text, p_sender)
$$;

comment on function tasks.withdraw_by_reply(text, text, text) is
'Calls core.withdraw_by_reply for the API of release 266efe9, which would otherwise lose a STOP during its upgrade. The caller must have verified the callback''s signature.';
alter function tasks.withdraw_by_reply(text, text, text) owner to saferoute_tasks;
grant execute on function tasks.withdraw_by_reply(text, text, text) to authenticator;
