create or replace function core.escalate(p_limit integer, p_time_limit interval default null) returns integer
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_due record;
    v_entries core.inbox_entries [] := '{}';
    v_alerts integer := 0;
    v_until timestamptz;
begin
    perform set_config('synchronous_commit', 'on', true);
    for v_due in
        select a.alert_id, a.user_id, bool_and(o.kind = 'repeat') as is_repeat
        from core.owed_messages as o
        inner join core.alerts as a using (alert_id)
        where o.due_at <= (select clock_timestamp())
        group by a.alert_id
        -- After an outage, many regular runs follow each other at once.
        having bool_or(o.kind <> 'repeat') or (select core.has_room_for_repeats())
        order by is_repeat, not (a.call_news > 0 or a.is_duress), min(o.due_at)
    loop
        v_until := coalesce(v_until, clock_timestamp() + p_time_limit);
        if v_alerts = p_limit or v_alerts > 0 and clock_timestamp() > v_until then
            -- Repeats wait for the next regular run, so that their messages do not pile up ahead of a new SOS.
            perform core.enqueue_task('alarm', 'escalate', '[]') where not v_due.is_repeat;
            exit;
        end if;
        -- Never wait for a walker while holding others. A skipped alert is taken by another run, or by the next one.
        continue when not core.lock_walker(v_due.user_id, 'try');
        -- A concurrent run may have sent it since the list was read.
        continue when not exists (select from core.owed_messages as o where o.alert_id = v_due.alert_id and o.due_at <= clock_timestamp());
        begin
            v_entries := v_entries || core.send_owed(core.lock_alert(v_due.alert_id))
                || core.report_nobody_reached(v_due.alert_id);
            v_alerts := v_alerts + 1;
        exception
            -- As in core.sweep_journeys, these are the classes of errors that one row's data can cause.
            when data_exception or integrity_constraint_violation or cardinality_violation or case_not_found or plpgsql_error
                or program_limit_exceeded or object_not_in_prerequisite_state or syntax_error_or_access_rule_violation
                or feature_not_supported or sql_routine_exception or internal_error or sqlstate 'SR000'
            then
                raise warning 'Could not queue the messages of alert %. Will retry. %: %', v_due.alert_id, sqlstate, sqlerrm;
        end;
    end loop;
    perform core.add_inbox_entries(v_entries);
    return v_alerts;
end
$$;

comment on function core.escalate(integer, interval) is
'Sends what up to p_limit alerts owe by now (core.send_owed), and returns their number. It begins no further alert '
'after p_time_limit, because its walkers stay locked until the commit. Calls for help come first, and repeats last. '
'If anything else is left, it queues another task. Repeated or concurrent runs never notify anyone twice. An alert '
'that raises an error is logged and stays due, and the others go on.';
grant execute on function core.escalate(integer, interval) to saferoute_tasks;
