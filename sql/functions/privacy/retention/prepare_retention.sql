create or replace function ops.prepare_retention() returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_parent regclass;
    v_period regclass;
begin
    perform core.guard_part_config();
    for v_parent, v_period in
        select c.parent, p.period
        from ops.part_config() as c cross join lateral core.periods(c.parent) as p
        -- Copy from each period only once, because pg_partman holds its lock from its first period on.
        where p.upper_bound < ops.believed_now() - c.retention and p.period <> all(core.prepared_periods())
    loop
        if current_setting('lock_timeout') = '0' then
            perform set_config('lock_timeout', '200ms', true);
        end if;
        perform core.note_periods(v_parent);
        perform core.give_alerts_their_positions(v_period);
        perform set_config('saferoute.prepared_periods', (core.prepared_periods() || v_period::oid)::text, true);
    end loop;
end
$$;

comment on function ops.prepare_retention() is
'Runs before pg_partman detaches or drops an expired period, also if a DBA has called pg_partman (see the event '
'trigger saferoute_guard_retention). It copies the positions that open alerts need, and gives the transaction a lock '
'timeout unless it has one, because an SOS would queue behind pg_partman''s lock.';
