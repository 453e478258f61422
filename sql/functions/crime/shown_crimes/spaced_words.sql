create or replace function core.spaced_words(p_text text) returns text
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select regexp_replace(replace(p_text, '_', ' '), '([a-z])([A-Z])', '\1 \2', 'g')
$$;

comment on function core.spaced_words(text) is 'Puts spaces between the words of "IsDomestic" or "is_domestic".';
