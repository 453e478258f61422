create or replace function core.shell_word(p_text text) returns text
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select '''' || replace(p_text, '''', '''\''''') || ''''
$$;

comment on function core.shell_word(text) is
'Quotes a text for a shell, so that a command in a remedy can be pasted.';
