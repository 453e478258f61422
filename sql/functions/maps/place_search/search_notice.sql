create or replace function core.search_notice(
    p_language text, p_phrase text, p_first text default '', p_second text default ''
) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select format(p.words, p_first, p_second)
        from core.place_phrases as p
        where p.language in (p_language, 'en') and p.phrase = p_phrase
        order by p.language = 'en'
        limit 1
    );
end
$$;

comment on function core.search_notice(text, text, text, text) is
'Returns a notice of the search in a language, or in English if there is no such language. p_first and p_second fill '
'its template. Returns null if either is null.';
grant execute on function core.search_notice(text, text, text, text) to saferoute_api;
