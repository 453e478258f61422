create or replace function core.retype_column(p_table regclass, p_column name) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set lock_timeout = '100ms'
as $$
declare
    v_column pg_catalog.pg_attribute;
    v_stubs text;
    v_views text;
begin
    select a.* into strict v_column from pg_catalog.pg_attribute as a
    where a.attrelid = p_table and a.attname = p_column;

    -- PostgreSQL refuses the change while a view uses the column. Dropping the view would lose its grants and its
    -- dependents, so it selects nulls meanwhile. No other transaction sees that.
    select
        string_agg(format('create or replace view %s as select %s;', core.qualified_name(v.oid), s.nulls), ''),
        string_agg(format(
            'create or replace view %s %s as %s',
            core.qualified_name(v.oid), 'with (' || array_to_string(v.reloptions, ', ') || ')', pg_get_viewdef(v.oid)
        ), '')
    into v_stubs, v_views
    from pg_catalog.pg_class as v
    cross join lateral (
        select string_agg(format(
            'null::%s %s as %I',
            format_type(a.atttypid, a.atttypmod), 'collate ' || nullif(a.attcollation, 0)::regcollation, a.attname
        ), ', ' order by a.attnum) as nulls
        from pg_catalog.pg_attribute as a where a.attrelid = v.oid
    ) as s
    where v.relkind = 'v' and v.oid in (
        select w.ev_class from pg_catalog.pg_rewrite as w
        inner join pg_catalog.pg_depend as d on d.classid = 'pg_rewrite'::regclass and w.oid = d.objid
        where d.refclassid = 'pg_class'::regclass and d.refobjid = p_table and d.refobjsubid = v_column.attnum
    );
    execute format(
        '%s alter table %s alter column %I type %s; %s',
        v_stubs, p_table, p_column, format_type(v_column.atttypid, v_column.atttypmod), v_views
    );
end
$$;

comment on function core.retype_column(regclass, name) is
'Gives a column the type that it already has. Before PostgreSQL 18, that is the only way for an owner to delete its '
'statistics. No row is rewritten, but the table and its partitions are locked until the transaction ends.';
