create or replace function core.trim_field(p_text text) returns text
language sql immutable parallel safe security invoker
as $$
select btrim(p_text, E' \t\r\n\u00a0\u2007\u2009\u200a\u200b\u200e\u200f\u202f\u3000\ufeff')
$$;

comment on function core.trim_field(text) is
'Trims whitespace and invisible characters from a field, including those that web pages and spreadsheets add (no-break, narrow and wide spaces, direction marks). The function sets no search_path, so that PostgreSQL can inline it.';
