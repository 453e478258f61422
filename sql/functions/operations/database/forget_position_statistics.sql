create or replace function ops.forget_position_statistics(p_table regclass) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set lock_timeout = '5s' -- The weak locks hold up no call, and must wait until autovacuum gives way.
set jit = off
as $$
declare
    v_tables constant regclass [] := p_table || array(select t.relid from pg_partition_tree(p_table) as t);
begin
    perform core.hold_off_vacuum(array[p_table]);
    perform core.skip_position_statistics(t.relation) from unnest(v_tables) as t (relation);
    if has_table_privilege('pg_catalog.pg_statistic', 'delete') then
        delete from pg_catalog.pg_statistic as s
        using unnest(v_tables) as t (relation), core.position_columns(t.relation) as a
        where s.starelid = a.attrelid and s.staattnum = a.attnum;
    else
        perform core.retype_column(p_table, s.column_name)
        from core.sampled_positions() as s
        where s.root = p_table and s.is_stored
        group by s.column_name;
    end if;
end
$$;

comment on function ops.forget_position_statistics(regclass) is
'Deletes the statistics of people''s positions in a table and its partitions, and switches them off. Unless a '
'superuser calls it, it locks the table until the transaction ends. Repeat it after a lock timeout.';
