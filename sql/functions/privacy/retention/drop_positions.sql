create or replace function core.drop_positions(p_period regclass) returns void
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_period core.known_periods;
begin
    select k.* into strict v_period from core.known_periods as k where k.period = p_period;
    if exists (select from pg_catalog.pg_inherits as i where i.inhrelid = p_period) then
        raise exception using errcode = 'object_not_in_prerequisite_state', message = format('Cannot drop the partition %s, because it has not been detached. Use `saferoute partitions retire`', p_period);
    elsif core.needs_archive(v_period.parent, v_period.lower_bound, v_period.upper_bound) then
        raise exception using errcode = 'object_not_in_prerequisite_state', message = format('Cannot drop the partition %s, because it must be archived first. Use `saferoute partitions retire`', p_period);
    end if;
    perform core.give_alerts_their_positions(p_period);
    perform core.dispose_of_period(v_period.parent, p_period, v_period.upper_bound);
    perform core.forget_positions(v_period);
end
$$;

comment on function core.drop_positions(regclass) is
'Drops a detached day of positions without an archive. Raises an error if core.needs_archive says that the period needs one.';
