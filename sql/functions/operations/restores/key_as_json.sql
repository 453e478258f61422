create or replace function core.key_as_json(p_table regclass) returns text
language sql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select 'jsonb_build_object(' || string_agg(format('%1$L, t.%1$I', a.attname), ', ') || ')'
from pg_catalog.pg_constraint as c
inner join pg_catalog.pg_attribute as a on a.attrelid = c.conrelid and a.attnum = any(c.conkey)
where c.conrelid = p_table and c.contype = 'p'
$$;

comment on function core.key_as_json(regclass) is
'Returns an SQL expression for the primary key of the row t as jsonb, or null if the table has no such key.';
