create or replace function core.read_clock() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
-- Moving the timers locks rows without their walkers. Giving up early keeps a deadlock from ending an SOS.
set lock_timeout = '300ms'
as $$
declare
    v_old core.clock;
    v_now timestamptz;
    v_new record;
begin
    select c.* into v_old from core.clock as c for update;
    v_now := clock_timestamp();
    v_new := core.clock_after(v_old, v_now);
    if v_new.step < '0' then
        begin
            perform ops.move_timers(v_new.step, v_old.leapt_to);
        exception
            -- A DBA's constraint or trigger must not stop the sweep until the clock has caught up.
            when data_exception or integrity_constraint_violation or plpgsql_error
                or syntax_error_or_access_rule_violation
            then
                raise warning 'The clock was set back, but running timers could not be moved, so they fire late. %: %',
                    sqlstate, sqlerrm;
        end;
    end if;
    -- Another date needs its partitions, and retention that was held back must not wait for another night.
    if v_new.step < '-1 day' or v_new.leapt_by is distinct from v_old.leapt_by then
        perform core.enqueue_task('bulk', 'maintain', '[]');
    end if;
    update core.clock as c set
        read_at = v_now,
        stepped_at = case when v_new.step is null then c.stepped_at else v_now end,
        stepped_by = coalesce(v_new.step, c.stepped_by),
        leapt_to = v_new.leapt_to,
        leapt_by = v_new.leapt_by;
exception when lock_not_available then
    return; -- The next sweep finds the same step.
end
$$;

comment on function core.read_clock() is
'Notes the time in core.clock. If the clock was set back since the last call, it moves the running timers back by as '
'much. If the clock has leapt ahead, timers are left to fire early, because the platform may really have been off.';
grant execute on function core.read_clock() to saferoute_tasks;
