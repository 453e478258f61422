create or replace function core.finish_partition(p_parent regclass, p_table regclass) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_parent constant text := core.qualified_name(p_parent);
    v_schema constant text := split_part(v_parent, '.', 1);
    v_table pg_catalog.pg_class;
    v_identity text;
begin
    select c.* into strict v_table from pg_catalog.pg_class as c where c.oid = p_table;
    if v_table.relkind = 'r' then
        perform core.sample_lightly(p_table);
        if core.partition_template(p_parent) is not null then
            perform partman.inherit_template_properties(v_parent, v_schema, v_table.relname);
        end if;
    else
        perform core.skip_position_statistics(p_table);
    end if;
    if (core.partman_config(p_parent) ->> 'inherit_privileges')::boolean then
        perform partman.apply_privileges(v_schema, split_part(v_parent, '.', 2), v_schema, v_table.relname);
    end if;

    select case c.relreplident
        when 'f' then 'full'
        when 'n' then 'nothing'
        when 'i' then (
            select min(format('using index %I', n.relname))
            from pg_catalog.pg_index as p
            inner join pg_catalog.pg_index as i on i.indrelid = p_table and i.indisunique
            inner join pg_catalog.pg_class as n on n.oid = i.indexrelid
            where p.indrelid = p_parent and p.indisreplident
                and substring(pg_get_indexdef(i.indexrelid), ' USING [^)]*')
                = substring(pg_get_indexdef(p.indexrelid), ' USING [^)]*')
        )
    end into v_identity
    from pg_catalog.pg_class as c where c.oid = p_parent;
    if v_identity is not null then
        execute format('alter table %s replica identity %s', p_table, v_identity);
    end if;
end
$$;

comment on function core.finish_partition(regclass, regclass) is
'Gives a new partition of the set p_parent what PostgreSQL does not hand down: the storage parameters and indexes of '
'pg_partman''s template, the set''s grants if part_config.inherit_privileges says so, and its replica identity.';
