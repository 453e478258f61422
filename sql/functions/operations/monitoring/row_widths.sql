create or replace function ops.row_widths() returns table (schema_name name, table_name name, bytes float8)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select
    s.schemaname,
    s.tablename,
    -- Each row has a header of 24 bytes and a pointer of 4, and is padded to a multiple of 8.
    28 + 8 * ceil(sum((1 - s.null_frac) * s.avg_width) / 8) as bytes
from pg_catalog.pg_stats as s
inner join pg_catalog.pg_namespace as n on s.schemaname = n.nspname
inner join pg_catalog.pg_class as c on n.oid = c.relnamespace and s.tablename = c.relname
where not s.inherited
group by s.schemaname, s.tablename, c.oid
having count(*) = (
    select count(*) from pg_catalog.pg_attribute as a
    where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
)
$$;

comment on function ops.row_widths() is
'Returns the mean size of a row of each table whose columns all have statistics, without showing the sampled values.';
grant execute on function ops.row_widths() to operator;
