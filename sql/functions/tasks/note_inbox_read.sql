create or replace function tasks.note_inbox_read(p_user_id uuid, p_sequence bigint) returns integer
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_inbox_read(p_user_id, p_sequence)
$$;

comment on function tasks.note_inbox_read(uuid, bigint) is
'Records that a user has seen their inbox up to p_sequence. The live gateway calls this.';
alter function tasks.note_inbox_read(uuid, bigint) owner to saferoute_tasks;
grant execute on function tasks.note_inbox_read(uuid, bigint) to authenticator;
