create or replace function core.split_word(p_word text) returns tsquery
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select string_agg((core.any_word(array[w.word]) && core.any_word(r.words))::text, ' | ')::tsquery
        from core.search_words as w
        cross join lateral (select substr(p_word, length(w.word) + 1)) as s (rest)
        cross join lateral (
            select array(select c from core.completions(s.rest, 4) as c where c = s.rest or length(s.rest) > 2)
                || (select y.spellings from core.search_synonyms as y where y.word = s.rest)
            offset 0
        ) as r (words)
        where w.word = any(array(select left(p_word, n) from generate_series(1, least(length(p_word), 40) - 2) as n))
    );
end
$$;

comment on function core.split_word(text) is
'Splits a query word that may be two words typed without a space, such as "Nürnbergerstr.", and returns a text search query for the two words. Returns null if the search index has no such pair of words.';
grant execute on function core.split_word(text) to saferoute_api;
