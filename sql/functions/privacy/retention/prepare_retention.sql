create or replace function ops.prepare_retention() returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_period regclass;
begin
    for v_period in
        select p.period
        from ops.part_config() as c cross join lateral core.periods(c.parent) as p
        where p.upper_bound < now() - c.retention
    loop
        if current_setting('lock_timeout') = '0' then
            perform set_config('lock_timeout', '200ms', true);
        end if;
        perform core.give_alerts_their_positions(v_period);
    end loop;
end
$$;

comment on function ops.prepare_retention() is
'Runs before pg_partman detaches or drops an expired period, also if a DBA has called pg_partman (see the event '
'trigger saferoute_guard_retention). It copies the positions that open alerts need, and gives the transaction a lock '
'timeout unless it has one, because an SOS would queue behind pg_partman''s lock.';
