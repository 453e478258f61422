create or replace function tasks.note_reply_look(p_provider text, p_until timestamptz) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
update core.reply_looks as l set seen_until = greatest(l.seen_until, p_until) where l.provider = p_provider
$$;

comment on function tasks.note_reply_look(text, timestamptz) is
'Records that all SMS which the provider received before p_until have been processed.';
alter function tasks.note_reply_look(text, timestamptz) owner to saferoute_tasks;
grant execute on function tasks.note_reply_look(text, timestamptz) to worker;
