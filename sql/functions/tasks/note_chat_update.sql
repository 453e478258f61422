create or replace function tasks.note_chat_update(p_channel text, p_chat text, p_text text, p_delivery_id uuid) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_chat_update(p_channel, p_chat, p_text, p_delivery_id)
$$;

comment on function tasks.note_chat_update(text, text, text, uuid) is
'Processes a text or a pressed button in a messenger''s chat. The caller must have verified the callback. Returns an answer like tasks.note_reply.';
alter function tasks.note_chat_update(text, text, text, uuid) owner to saferoute_tasks;
grant execute on function tasks.note_chat_update(text, text, text, uuid) to authenticator;
