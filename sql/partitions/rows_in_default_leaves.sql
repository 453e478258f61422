create or replace function ops.rows_in_default_leaves(p_parent regclass) returns bigint
language plpgsql stable strict security definer
set search_path = core, public, pg_temp
as $$
declare
    v_leaf regclass;
    v_counted bigint;
    v_total bigint := 0;
begin
    for v_leaf in
        select d.partdefid::regclass
        from core.partition_sets as s
        inner join pg_catalog.pg_inherits as i on i.inhparent = s.parent
        inner join pg_catalog.pg_partitioned_table as d on d.partrelid = i.inhrelid
        -- Skip partitions that we cannot read because another role created them. ops.partition_health reports those.
        where s.parent = p_parent and d.partdefid <> 0 and has_table_privilege(d.partdefid, 'select')
    loop
        execute format('select count(*) from (select from %s limit 1000) as t', v_leaf) into v_counted;
        v_total := v_total + v_counted;
    end loop;
    return v_total;
end
$$;

comment on function ops.rows_in_default_leaves(regclass) is
'Counts the rows in the default partitions of a partitioned table, up to 1,000 per partition. It returns only a count, so operators can call it without the privilege to read positions.';
grant execute on function ops.rows_in_default_leaves(regclass) to operator;
