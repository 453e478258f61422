create or replace function core.any_word(p_words text[]) returns tsquery
language sql stable parallel safe security invoker
as $$
select ('''' || nullif(array_to_string(p_words, '''|'''), '') || '''')::tsquery
$$;

comment on function core.any_word(text[]) is
'Returns a text search query that matches any of these normalised words or tags, or null if the array is empty. The words must not contain quotes or backslashes. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.any_word(text[]) to saferoute_api;
