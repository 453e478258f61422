create or replace function core.adopt_period(p_parent regclass, p_plain regclass) returns regclass
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set role = 'saferoute_owner'
set timezone = 'UTC'
as $$
declare
    v_set core.partition_sets;
    v_lower timestamptz;
    v_upper timestamptz;
    v_period regclass;
    v_is_empty boolean;
    v_has_row boolean;
begin
    select * into strict v_set from core.partition_sets as s where s.parent = p_parent;
    select p.lower_bound, p.upper_bound into strict v_lower, v_upper
    from core.periods(p_parent) as p where p.period = p_plain;

    -- Do all slow work before locking the parent table. If the old table has rows, create no leaf partitions for
    -- regions here: the old table becomes the default partition and at first holds all rows. Each region's rows are
    -- moved out of it later.
    v_period := core.create_partition(p_parent, p_parent, core.period_name(p_parent, v_lower));
    execute format('select not exists (select from %s)', p_plain) into v_is_empty;
    if v_is_empty then
        perform core.add_leaf(v_period, u.prefix, p_parent) from unnest(core.prefixes_in_use(p_parent)) as u (prefix);
    end if;

    -- Lock the parent table before its partition, as inserts do. The opposite order would deadlock with them.
    execute format('lock table %s in access exclusive mode', p_parent);
    execute format('select exists (select from %s)', p_plain) into v_has_row;
    if v_is_empty and v_has_row then
        raise exception using errcode = 'lock_not_available',
        message = format('Could not divide the partition %s into regions, because a row was written to it meanwhile', p_plain), hint = 'Try again.';
    end if;
    execute format('alter table %s detach partition %s', p_parent, p_plain);
    execute format('alter table %s attach partition %s default', v_period, p_plain);
    execute format('alter table %s attach partition %s for values from (%L) to (%L)', p_parent, v_period, v_lower, v_upper);
    execute format('alter table %s drop constraint if exists adoption', p_plain);
    perform core.note_periods(p_parent);
    return v_period;
end
$$;

comment on function core.adopt_period(regclass, regclass) is
'Replaces a time partition that has no subpartitions with a time partition that is subpartitioned by region, and returns the new time partition. The old table, with all its rows, becomes the default partition of the new table. Call core.prepare_adoption first. This function takes an ACCESS EXCLUSIVE lock on the parent table for milliseconds, so call it with a short lock_timeout.';
