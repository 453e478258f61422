create or replace function core.retire_with_partman(p_period regclass) returns boolean
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
declare
    v_period core.known_periods;
    v_retired integer;
begin
    select k.* into strict v_period from core.known_periods as k where k.period = p_period;
    perform core.hold_off_vacuum(array[p_period]);
    perform ops.prepare_retention();
    -- Take the locks here, because pg_partman would report a lock timeout without its SQLSTATE.
    execute format('lock table only %s in access exclusive mode', v_period.parent);
    execute format('lock table %s in access exclusive mode', p_period);
    if not core.partman_can_retire(p_period) then
        return false;
    end if;
    v_retired := partman.drop_partition_time(
        core.qualified_name(v_period.parent),
        -- Stop after this period, because the next expired one may have no archive yet.
        p_retention => now() - v_period.upper_bound - interval '1 second',
        -- Null leaves the choice to part_config.retention_keep_table.
        p_keep_table => nullif(core.needs_archive(v_period.parent, v_period.lower_bound, v_period.upper_bound), false)
    );
    if core.qualified_name(p_period) is null then
        perform core.forget_positions(v_period);
    end if;
    return v_retired > 0;
end
$$;

comment on function core.retire_with_partman(regclass) is
'Has pg_partman retire one expired period, and returns whether it did. pg_partman drops, detaches or moves the period '
'as part_config says, but never drops one that needs an archive. It locks the whole partition set, so call this with '
'a short lock_timeout. Reset search_path afterwards, because pg_partman sets it for the session.';
