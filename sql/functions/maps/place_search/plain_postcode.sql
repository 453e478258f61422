create or replace function core.plain_postcode(p_text text) returns text
language sql immutable parallel safe security invoker
as $$
select nullif(lower(translate(case when p_text like '_____-____' then left(p_text, 5) else p_text end, ' -', '')), '')
$$;

comment on function core.plain_postcode(text) is
'Returns a postcode in lower case, without spaces, hyphens and the four extra digits of a ZIP code. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.plain_postcode(text) to saferoute_api;
