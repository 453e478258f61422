create or replace function core.copy_into_leaf(p_repartition_id bigint, p_leaf regclass) returns bigint
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_parts record;
    v_lower text;
    v_upper text;
    v_prefixes text [];
    v_rows bigint;
    v_part record;
    v_replaced regclass;
    v_tablespace constant text := current_setting('default_tablespace');
begin
    select * into v_parts from core.repartition_parts(p_repartition_id);
    select l.lower_cell, l.upper_cell into strict v_lower, v_upper
    from core.leaves(v_parts.staging::regclass) as l where l.leaf = p_leaf;
    if v_lower is not null then
        execute format(
            'insert into %1$s (%2$s) select t.* from %3$s as t where t.cell >= $1 and t.cell < $2',
            p_leaf, v_parts.columns, v_parts.source
        ) using v_lower, v_upper;
    else
        select r.prefixes into v_prefixes from core.repartitions as r where r.repartition_id = p_repartition_id;
        execute format(
            'insert into %1$s (%2$s) select t.* from %3$s as t where not exists (select from unnest($1) as u (prefix) where starts_with(t.cell, u.prefix))',
            p_leaf, v_parts.columns, v_parts.source
        ) using v_prefixes;
    end if;
    get diagnostics v_rows = row_count;
    update core.repartitions as r set row_count = r.row_count + v_rows where r.repartition_id = p_repartition_id;

    -- Build the indexes after loading the rows, which is twice as fast. They match the indexes of the time partition,
    -- so ATTACH reuses them and builds nothing.
    v_replaced := core.replaced_leaf(p_repartition_id, v_lower);
    for v_part in
        select coalesce(o.tablespace, t.spcname, v_tablespace) as tablespace, case
            when k.oid is not null then format('alter table %s add %s', p_leaf, pg_catalog.pg_get_constraintdef(k.oid))
            else format(
                'create %s index on %s %s', case when i.indisunique then 'unique' end, p_leaf,
                substring(pg_catalog.pg_get_indexdef(i.indexrelid), ' USING .*')
            )
        end as statement
        from pg_catalog.pg_index as i
        inner join pg_catalog.pg_class as c on c.oid = i.indexrelid
        left join pg_catalog.pg_tablespace as t on t.oid = c.reltablespace
        left join pg_catalog.pg_constraint as k on k.conindid = i.indexrelid and k.contype <> 'f'
        left join lateral (
            select core.kept_tablespace(x.indexrelid) as tablespace
            from pg_catalog.pg_inherits as h inner join pg_catalog.pg_index as x on x.indexrelid = h.inhrelid
            where h.inhparent = i.indexrelid and x.indrelid = v_replaced
        ) as o on true
        where i.indrelid = v_parts.period
        order by i.indexrelid
    loop
        perform set_config('default_tablespace', v_part.tablespace, true);
        execute v_part.statement;
    end loop;
    perform set_config('default_tablespace', v_tablespace, true);
    perform core.finish_partition(pg_partition_root(v_parts.period), p_leaf);
    return v_rows;
end
$$;

comment on function core.copy_into_leaf(bigint, regclass) is
'Fills a new leaf partition of a repartition with its rows from the old partitions, and then adds the keys and indexes of its time partition. Returns the number of rows copied. Changes made since the repartition began are in its log table, and core.catch_up applies them.';
