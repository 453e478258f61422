create or replace function core.writable_columns(p_table regclass) returns text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select string_agg(quote_ident(a.attname), ', ' order by a.attnum)
from pg_catalog.pg_attribute as a
where a.attrelid = p_table and a.attnum > 0 and not a.attisdropped and a.attgenerated = ''
$$;

comment on function core.writable_columns(regclass) is
'Returns the list of columns for a statement that copies a table''s rows. It leaves out generated columns, which take '
'no value.';
