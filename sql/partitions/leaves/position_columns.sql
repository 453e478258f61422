create or replace function core.position_columns(p_table regclass) returns setof pg_catalog.pg_attribute
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select a.*
from pg_catalog.pg_attribute as a
where
    a.attrelid = p_table and a.atttypid in ('geometry'::regtype, 'geography'::regtype)
    and exists (select from pg_catalog.pg_attribute as u where u.attrelid = p_table and u.attname = 'user_id')
$$;

comment on function core.position_columns(regclass) is
'Returns the columns that say where a person is: the geometries of a table that has a user_id.';
