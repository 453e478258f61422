create or replace function core.add_default_leaf_regions(p_parent regclass) returns bigint
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_leaves constant text := (
        select string_agg(format('select cell from %s', d.partdefid::regclass), ' union all ')
        from core.periods(p_parent) as p
        inner join pg_catalog.pg_partitioned_table as d on d.partrelid = p.period
        -- CASE keeps the planner from measuring, and so locking, the partitions of other tables.
        where case when d.partrelid = p.period then pg_catalog.pg_relation_size(d.partdefid) > 0 end
    );
    v_added bigint;
begin
    if v_leaves is not null then
        execute format(
            'select core.add_busy_regions(array_agg(c.cell), array_agg(c.row_count))
             from (select t.cell, count(*) as row_count from (%s) as t group by t.cell) as c',
            v_leaves
        ) into v_added;
    end if;
    return coalesce(v_added, 0);
end
$$;

comment on function core.add_default_leaf_regions(regclass) is
'Finds the rows in a table''s default partitions that belong to no region, and adds regions for them with core.add_busy_regions. core.fill_plan then includes those rows. Returns the number of regions added.';
