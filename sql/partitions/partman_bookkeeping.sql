create or replace function core.partman_bookkeeping(p_parent regclass) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
declare
    v_parent text;
    v_retention text;
    v_premake integer;
    v_attached timestamptz [];
begin
    select c.parent_table, c.retention, c.premake into strict v_parent, v_retention, v_premake
    from partman.part_config as c where c.parent_table::regclass = p_parent for update;
    select array_agg(p.lower_bound order by p.lower_bound) into v_attached
    from ops.partition_periods as p
    where p.parent = p_parent and p.is_due and p.state in ('attached', 'detaching');
    if v_attached is not null then
        raise exception using errcode = 'object_not_in_prerequisite_state',
        message = format('Skipped the pg_partman maintenance of %s, because %s expired partitions are still attached, the oldest from %s',
            p_parent, cardinality(v_attached), to_char(v_attached[1], 'YYYY-MM-DD')),
        hint = 'Run `saferoute partitions retire` first. pg_partman would lock the whole table while it detaches them.';
    end if;
    -- While pg_partman runs, disable its retention and set premake (the number of future partitions) to 1, so that it
    -- neither creates nor detaches a time partition. Any time partition that it created would lack subpartitions. With
    -- the normal premake it would create an extra one during the second half of each day or month, because it rounds
    -- when it counts the existing partitions. With retention, it would detach restored partitions that must be kept for
    -- a while.
    perform core.premake(p_parent);
    update partman.part_config set retention = null, premake = 1 where parent_table = v_parent;
    perform partman.run_maintenance(p_parent_table := v_parent, p_analyze := false);
    update partman.part_config set retention = v_retention, premake = v_premake where parent_table = v_parent;
end
$$;

comment on function core.partman_bookkeeping(regclass) is
'Runs pg_partman''s maintenance (4.7 or 5.x) for a partitioned table. By then core.premake has created the new time partitions and the expired partitions have been retired, so pg_partman has nothing to create or detach. Raises an error if an expired time partition is still attached.';
