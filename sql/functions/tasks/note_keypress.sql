create or replace function tasks.note_keypress(p_delivery_id uuid, p_digits text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_keypress(p_delivery_id, p_digits)
$$;

comment on function tasks.note_keypress(uuid, text) is
'Processes a key press in a voice call. The caller must have verified the callback''s signature. Returns an answer like tasks.note_reply, for building the spoken reply.';
alter function tasks.note_keypress(uuid, text) owner to saferoute_tasks;
grant execute on function tasks.note_keypress(uuid, text) to authenticator;
