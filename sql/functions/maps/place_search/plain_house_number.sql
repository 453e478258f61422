create or replace function core.plain_house_number(p_number text) returns text
language sql immutable parallel safe security invoker
as $$
select regexp_replace(
    array_to_string(core.plain_words(case when p_number ~ '[а-я之½]|^(0|[Nn][Oo°ºr])' then core.typed_address(p_number) else p_number end), ' '),
    '(?<![0-9]) | (?![0-9])|[^a-z0-9 ]', '', 'g')
$$;

comment on function core.plain_house_number(text) is
'Returns a house number in a form in which its spellings are equal, such as "14b" for "14 B", and "16" for "16號". The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.plain_house_number(text) to saferoute_api;
