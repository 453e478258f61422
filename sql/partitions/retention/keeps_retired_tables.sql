create or replace function core.keeps_retired_tables(p_parent regclass) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select exists(
    select from partman.part_config as c cross join core.retention_choice as r
    where c.parent_table = core.qualified_name(p_parent) and (
        c.retention_schema is not null
        or (c.retention_keep_table and p_parent = 'core.journey_points'::regclass and r.archive_days = 0)
    )
)
$$;

comment on function core.keeps_retired_tables(regclass) is
'Returns whether a DBA has told pg_partman to keep the tables of expired periods. In a set with archives, '
'retention_keep_table is our own setting, and keeps a table only until its archive is verified.';
