create or replace function core.realign_periods(p_parent regclass) returns integer
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
declare
    v_unit text;
    v_step interval;
    v_odd regclass [];
    v_table regclass;
    v_prefixes text [];
    v_rows text;
begin
    select s.unit, ('1 ' || s.unit)::interval into strict v_unit, v_step
    from core.partition_sets as s where s.parent = p_parent;
    select array_agg(p.period) into v_odd
    from core.periods(p_parent) as p
    inner join pg_catalog.pg_class as c on c.oid = p.period
    where c.relkind = 'r'
        and (
            p.lower_bound <> date_trunc(v_unit, p.lower_bound) or p.upper_bound <> p.lower_bound + v_step
            -- We cannot alter another role's table, but may drop it from our schema. Moving more rows than this would
            -- lock the parent table for too long.
            or (c.relowner <> 'saferoute_owner'::regrole and pg_catalog.pg_relation_size(c.oid) < 1000000)
        );
    if v_odd is null then
        return 0;
    end if;
    perform core.note_periods(p_parent);
    v_prefixes := core.prefixes_in_use(p_parent);

    execute format('lock table %s in access exclusive mode', p_parent);
    execute format('create temporary table odd_rows (like %s)', p_parent);
    for v_table, v_rows in
        select k.period, format('%1$I >= %2$L and %1$I < %3$L', s.control, k.lower_bound, k.upper_bound)
        from core.known_periods as k inner join core.partition_sets as s on s.parent = k.parent
        where k.period = any(v_odd)
    loop
        execute format(
            'with moved as (delete from %s where %s returning *) insert into pg_temp.odd_rows select * from moved',
            p_parent, v_rows
        );
        execute format('drop table %s', v_table);
    end loop;
    perform core.make_period(p_parent, u.at, v_prefixes)
    from (
        select distinct g.at
        from core.known_periods as k,
            generate_series(date_trunc(v_unit, k.lower_bound), k.upper_bound - interval '1 microsecond', v_step) as g (at)
        where k.period = any(v_odd)
    ) as u;
    execute format(
        'insert into %1$s (%2$s) overriding system value select %2$s from pg_temp.odd_rows',
        p_parent, core.writable_columns(p_parent)
    );
    drop table pg_temp.odd_rows;
    perform core.note_periods(p_parent);
    return cardinality(v_odd);
end
$$;

comment on function core.realign_periods(regclass) is
'Replaces time partitions that have no subpartitions and whose bounds are not whole UTC days or months, or which are small and belong to another role, and moves their rows into correct partitions. pg_partman creates such partitions when it runs in another time zone or as another role. Returns the number of partitions replaced. The parent table is locked while the rows are moved.';
