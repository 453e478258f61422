create or replace function core.analysis_language(p_language text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_accepted constant text := coalesce(nullif(current_setting('request.headers', true), '')::json ->> 'accept-language', '');
begin
    if p_language is not null then
        return core.checked_language(p_language);
    end if;
    return coalesce((
        select p.language
        from regexp_matches(v_accepted, '([a-zA-Z]{2,3})(?:-[\w-]*)?\s*(?:;\s*q=([01](?:\.\d{1,3})?))?\s*(?:,|$)', 'g')
            with ordinality as a (a, i)
        inner join core.analysis_phrases as p on p.phrase = 'none' and p.language = lower(a.a[1])
        where coalesce(a.a[2]::float8, 1) > 0
        order by coalesce(a.a[2]::float8, 1) desc, a.i
        limit 1
    ), 'en');
end
$$;

comment on function core.analysis_language(text) is
'Chooses the language of an analysis: p_language, or else the best supported one in the Accept-Language header, or else English.';
grant execute on function core.analysis_language(text) to saferoute_api;
