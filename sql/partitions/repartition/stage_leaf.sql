create or replace function core.stage_leaf(p_repartition_id bigint, p_prefix text) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set role = 'saferoute_owner'
set timezone = 'UTC'
as $$
declare
    v_parts record;
    v_control text;
    v_lower timestamptz;
    v_upper timestamptz;
    v_parent regclass;
    v_leaf regclass;
    v_name text;
    v_cells text;
    v_tablespace name;
begin
    select * into v_parts from core.repartition_parts(p_repartition_id);
    select s.parent, s.control, p.lower_bound, p.upper_bound into strict v_parent, v_control, v_lower, v_upper
    from core.repartitions as r
    inner join core.partition_sets as s on s.parent = r.parent
    cross join lateral core.periods(r.parent) as p
    where r.repartition_id = p_repartition_id and p.period = r.period;
    select c.relname || '_' || coalesce(nullif(p_prefix, ''), 'default_' || p_repartition_id)
    into v_name
    from pg_catalog.pg_class as c
    where c.oid = v_parts.period;

    -- The check constraint must match the partition bounds, so that ATTACH need not scan the new partition while it
    -- locks the time partition.
    if p_prefix <> '' then
        v_cells := format('cell >= %L and cell < %L', p_prefix, p_prefix || '~');
    else
        select
            'not (cell is not null and ('
            || string_agg(format('(cell >= %L and cell < %L)', l.lower_cell, l.upper_cell), ' or ' order by l.lower_cell)
            || '))'
        into v_cells
        from (
            select e.lower_cell, e.upper_cell from core.leaves(v_parts.period) as e
            inner join core.repartitions as r on r.repartition_id = p_repartition_id
            where e.leaf <> all(r.old_leaves) and e.lower_cell is not null
            union all
            select u.prefix, u.prefix || '~' from core.repartitions as r, unnest(r.prefixes) as u (prefix)
            where r.repartition_id = p_repartition_id
        ) as l (lower_cell, upper_cell);
    end if;
    v_leaf := core.create_partition(v_parent, v_parts.period, v_name, p_is_filled_first => true);
    v_tablespace := core.kept_tablespace(core.replaced_leaf(p_repartition_id, nullif(p_prefix, '')));
    if v_tablespace is not null then
        execute format('alter table %s set tablespace %I', v_leaf, v_tablespace);
    end if;
    execute format(
        'alter table %1$s add constraint repartition_bounds check (%2$I >= %3$L and %2$I < %4$L and %5$s)',
        v_leaf, v_control, v_lower, v_upper, coalesce(v_cells, 'true')
    );
    execute format(
        'alter table %s attach partition %s %s', v_parts.staging, v_leaf,
        case when p_prefix = '' then 'default' else format('for values from (%L) to (%L)', p_prefix, p_prefix || '~') end
    );
end
$$;

comment on function core.stage_leaf(bigint, text) is
'Creates a new leaf partition in a repartition''s staging table. It has all columns and check constraints of its time partition, plus a check on its own bounds. It lies in the tablespace of the leaf that it replaces. An empty prefix creates the default partition.';
