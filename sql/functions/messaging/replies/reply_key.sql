create or replace function core.reply_key(p_text text) returns text
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select regexp_replace(core.reply_words(p_text), '([a-z])\1', '\1', 'g')
$$;

comment on function core.reply_key(text) is
'Returns core.reply_words without doubled letters, which must not hide a cry for help. Phrases are indexed by it.';
grant execute on function core.reply_key(text) to saferoute_tasks;
