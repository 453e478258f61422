create or replace function core.house_numbering(p_country text) returns text
language sql immutable parallel safe security invoker
as $$
select case
    when p_country in ('CZ', 'SK', 'AU', 'NZ') then 'second'
    when p_country in ('JP', 'KR', 'TW', 'CN', 'CO') then 'block'
    else 'plain'
end
$$;

comment on function core.house_numbering(text) is
'Returns how a country reads a house number of two parts. With "second", 1355/12 is house 12 of its street. With '
'"block", 5-8 is one house, and not a range. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.house_numbering(text) to saferoute_api;
