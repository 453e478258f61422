create or replace function core.same_key(p_table regclass, p_kind text) returns setof text
language sql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select string_agg(format('t.%1$I = k.%1$I', a.attname), ' and ')
from pg_catalog.pg_constraint as c
inner join pg_catalog.pg_attribute as a on a.attrelid = c.conrelid and a.attnum = any(c.conkey)
where c.conrelid = p_table and c.contype::text = p_kind
group by c.oid
$$;

comment on function core.same_key(regclass, text) is
'Returns an SQL condition on the rows t and k for the table''s primary key ("p"), or for each of its unique constraints ("u").';
