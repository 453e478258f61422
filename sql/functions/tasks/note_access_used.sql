create or replace function tasks.note_access_used(p_kind text, p_id uuid) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_access_used(p_kind, p_id)
$$;

comment on function tasks.note_access_used(text, uuid) is
'Records that a link was opened or an export was downloaded. See core.note_access_used.';
alter function tasks.note_access_used(text, uuid) owner to saferoute_tasks;
grant execute on function tasks.note_access_used(text, uuid) to authenticator;
