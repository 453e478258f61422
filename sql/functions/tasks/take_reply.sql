create or replace function tasks.take_reply(p_provider text, p_from text, p_text text, p_reply_id text) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.take_reply(p_provider, p_from, p_text, p_reply_id)
$$;

comment on function tasks.take_reply(text, text, text, text) is
'Processes an SMS from p_from (E.164) that arrived through an HTTP gateway. A worker sends our answer.';
alter function tasks.take_reply(text, text, text, text) owner to saferoute_tasks;
grant execute on function tasks.take_reply(text, text, text, text) to authenticator;
