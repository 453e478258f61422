create or replace function core.row_as_json(p_table regclass) returns text
language sql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select format(
    '(select to_jsonb(r) from (select %s) as r)',
    string_agg(format(case when a.atttypid = 'geometry'::regtype then 't.%I::text' else 't.%I' end, a.attname), ', ')
)
from pg_catalog.pg_attribute as a
where a.attrelid = p_table and a.attnum > 0 and not a.attisdropped
$$;

comment on function core.row_as_json(regclass) is
'Returns an SQL expression for the row t of this table as jsonb. Geometries become text, because their JSON form rounds coordinates.';
