create or replace function core.partman_config(p_parent regclass) returns jsonb
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select to_jsonb(c) from partman.part_config as c where c.parent_table = core.qualified_name(p_parent)
$$;

comment on function core.partman_config(regclass) is
'Returns a table''s row of partman.part_config, or null. It is JSON, because the columns differ between the versions '
'of pg_partman.';
