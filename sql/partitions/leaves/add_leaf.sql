create or replace function core.add_leaf(p_period regclass, p_prefix text, p_parent regclass default null) returns bigint
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set lock_timeout = '5s'
as $$
declare
    v_leaf regclass;
    v_default regclass;
    v_moved bigint := 0;
begin
    if p_prefix !~ '^[0-9b-hjkmnp-z]{1,5}$' then
        raise exception using errcode = 'invalid_parameter_value', message = format('%L is not a geohash prefix. Use the characters 0-9 and b-z, except i, l and o', p_prefix);
    end if;
    if exists (
        select from core.leaves(p_period) as l
        where p_prefix collate "C" >= l.lower_cell collate "C" and p_prefix collate "C" < l.upper_cell collate "C"
    ) then
        return 0;
    end if;
    select l.leaf into v_default from core.leaves(p_period) as l where l.lower_cell is null;

    v_leaf := core.create_partition(
        coalesce(p_parent, pg_partition_root(p_period)), p_period,
        (select c.relname || '_' || p_prefix from pg_catalog.pg_class as c where c.oid = p_period)
    );
    if v_default is not null then
        -- Lock the whole time partition, not only its default partition. With a narrower lock, an insert could be
        -- routed to the default partition just before the new leaf partition is attached. It would then fail, because
        -- its row no longer belongs in the default partition.
        execute format('lock table only %s in access exclusive mode', p_period);
        execute format('lock table %s in access exclusive mode', v_default);
        execute format(
            'with moved as (delete from %1$s where cell >= $1 and cell < $2 returning *) insert into %2$s (%3$s) select %3$s from moved',
            v_default, v_leaf, core.writable_columns(v_leaf)
        ) using p_prefix, p_prefix || '~';
        get diagnostics v_moved = row_count;
    end if;
    execute format(
        'alter table %s attach partition %s for values from (%L) to (%L)',
        p_period, v_leaf, p_prefix, p_prefix || '~'
    );
    return v_moved;
end
$$;

comment on function core.add_leaf(regclass, text, regclass) is
'Adds a leaf partition to the time partition p_period, for the geohash cells that begin with p_prefix, and moves their rows out of the default partition. Returns the number of rows moved. p_parent names the partition set if p_period is not attached yet. Does nothing if a leaf partition already covers these cells. It blocks readers and writers of the time partition until the transaction ends, so use it only for time partitions that are not in use yet. For the others, run `saferoute partitions regions fill`.';
