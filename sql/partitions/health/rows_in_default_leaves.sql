create or replace function ops.rows_in_default_leaves(p_parent regclass) returns bigint
language plpgsql stable strict security definer
set search_path = core, public, pg_temp
as $$
declare
    v_leaf text;
    v_counted bigint;
    v_total bigint := 0;
begin
    for v_leaf in
        select format('%I.%I', n.nspname, c.relname)
        from core.partition_sets as s
        inner join pg_catalog.pg_inherits as i on i.inhparent = s.parent
        inner join pg_catalog.pg_partitioned_table as d on d.partrelid = i.inhrelid
        inner join pg_catalog.pg_class as c on c.oid = d.partdefid
        inner join pg_catalog.pg_namespace as n on n.oid = c.relnamespace
        -- Skip partitions that we cannot read because another role created them. ops.partition_health reports those.
        where s.parent = p_parent and has_table_privilege(d.partdefid, 'select')
    loop
        begin
            execute format('select count(*) from (select from %s limit $1) as t', v_leaf)
            into v_counted using greatest(core.threshold('default_leaves_yellow_rows'), 1000)::bigint;
            v_total := v_total + v_counted;
        exception when undefined_table then
            continue; -- A split or the retention has dropped it meanwhile.
        end;
    end loop;
    return v_total;
end
$$;

comment on function ops.rows_in_default_leaves(regclass) is
'Counts the rows in the default partitions of a partitioned table, up to 1,000 per partition, or up to its threshold if that is higher. It returns only a count, so operators can call it without the privilege to read positions.';
grant execute on function ops.rows_in_default_leaves(regclass) to operator;
