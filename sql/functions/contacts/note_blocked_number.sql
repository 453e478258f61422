create or replace function core.note_blocked_number(p_number text, p_sender text) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.contacts as c set blocked_by = p_sender
where c.channel = 'sms' and c.address = p_number
    -- Overwrite an earlier value only with a number, never with the id of a messaging service. The contact must send
    -- START to lift the block, and can send it only to a number.
    and (c.blocked_by is null or p_sender ~ '^\+?[0-9]+$')
$$;

comment on function core.note_blocked_number(text, text) is
'Records that the holder of the phone number p_number has blocked SMS from our sender p_sender. Every contact with that number is marked. The sender is a phone number, a short code or the id of a messaging service.';
revoke all on function core.note_blocked_number(text, text) from public;
grant execute on function core.note_blocked_number(text, text) to saferoute_tasks;
