create or replace function core.capitalised(p_text text) returns text
language sql immutable parallel safe security invoker
as $$
select upper(left(p_text, 1)) || substr(p_text, 2)
$$;

comment on function core.capitalised(text) is
'Returns the text with its first letter in upper case. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.capitalised(text) to saferoute_api;
