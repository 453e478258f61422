create or replace function core.describe_user_data()
returns table (relation regclass, name text, has_geometry boolean, description text, fields json)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    d.relation,
    case when d.erase_order < 0 then translate(core.qualified_name(c.oid), '/\', '__') else c.relname::text end,
    core.geometry_column(d.relation) is not null,
    d.description,
    (
        select json_object_agg(a.attname, pg_catalog.col_description(a.attrelid, a.attnum) order by a.attnum)
        from pg_catalog.pg_attribute as a
        where a.attrelid = d.relation and a.attnum > 0 and not a.attisdropped and a.attname <> all(d.secrets)
    )
from core.user_data as d
inner join pg_catalog.pg_class as c on d.relation = c.oid
order by d.erase_order desc
$$;

comment on function core.describe_user_data() is
'Returns the tables of a data export, each with a description of its fields, taken from the column comments.';
