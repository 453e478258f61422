create or replace function core.completions(p_prefix text, p_most integer) returns setof text
language sql stable parallel safe security invoker
as $$
select w.word from core.search_words as w
where w.word >= p_prefix and w.word < p_prefix || chr(1114111)
order by w.word
limit p_most
$$;

comment on function core.completions(text, integer) is
'Returns up to p_most indexed words that begin with p_prefix, in alphabetical order. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.completions(text, integer) to saferoute_api;
