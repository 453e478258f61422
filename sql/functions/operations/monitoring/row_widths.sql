create or replace function ops.row_widths() returns table (schema_name name, table_name name, bytes float8)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select
    n.nspname,
    c.relname,
    -- Each row has a header of 24 bytes and a pointer of 4, and is padded to a multiple of 8. A point takes 29.
    28 + 8 * ceil(sum(coalesce((1 - s.null_frac) * s.avg_width, 29)) / 8) as bytes
from pg_catalog.pg_class as c
inner join pg_catalog.pg_namespace as n on c.relnamespace = n.oid
inner join pg_catalog.pg_attribute as a on c.oid = a.attrelid and a.attnum > 0 and not a.attisdropped
left join pg_catalog.pg_stats as s
    on n.nspname = s.schemaname and c.relname = s.tablename and a.attname = s.attname and not s.inherited
where c.relkind in ('r', 'm') and c.reltuples >= 0
group by n.nspname, c.relname
having bool_and(s.attname is not null or format_type(a.atttypid, a.atttypmod) = 'geometry(Point,4326)')
$$;

comment on function ops.row_widths() is
'Returns the mean size of a row of each table whose columns all have statistics or are points, without showing the '
'sampled values.';
grant execute on function ops.row_widths() to operator;
