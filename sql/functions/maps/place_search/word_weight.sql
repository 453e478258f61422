create or replace function core.word_weight(p_word text, p_synonyms core.search_synonyms) returns real
language sql immutable parallel safe security invoker
as $$
select case
    when p_synonyms.is_filler and p_synonyms.spellings = '{}' then 0.3
    when p_synonyms.spellings <> '{}' or octet_length(p_word) <= 2 or ascii(p_word) between 48 and 57 then 1
    else 2
end::real
$$;

comment on function core.word_weight(text, core.search_synonyms) is
'Returns the weight of a word in a name or query. Filler words count very little, and numbers and words such as "street" count half. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.word_weight(text, core.search_synonyms) to saferoute_api;
