create or replace function core.assign_slots(p_sender core.senders) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- The sweep comes every two seconds. A longer plan would make a new alarm wait for longer.
    c_horizon constant interval := '3 seconds';
    c_code_share constant float8 := 0.05;
    v_plan core.sender_schedules := core.lock_schedule(p_sender);
    v_now constant timestamptz := clock_timestamp();
    v_slots integer;
    v_used bigint;
    v_next record;
    v_length interval;
begin
    -- Times that are far ahead come from a former primary with a fast clock.
    v_plan.free_at := least(greatest(v_plan.free_at, v_now), v_now + interval '1 minute');
    delete from core.send_slots as s where v_now not between s.starts_at - 2 * c_horizon and s.ends_at;
    delete from core.sender_usage as u where u.hour_at <= v_now - interval '25 hours';
    select count(*), coalesce(sum(s.parts), 0) into v_slots, v_used
    from core.send_slots as s
    where s.channel = p_sender.channel and s.provider = p_sender.provider;
    select v_used + coalesce(sum(u.parts), 0) into v_used
    from core.sender_usage as u
    where u.channel = p_sender.channel and u.provider = p_sender.provider;
    for v_next in select m.* from core.next_messages(p_sender, v_plan.next_code_at <= v_now) as m loop
        exit when v_plan.free_at >= v_now + c_horizon or v_slots >= p_sender.calls_at_once;
        -- Repeats may use half of the alerts' share. More urgent messages are tried even beyond the cap.
        continue when v_used + v_next.parts
            > p_sender.per_day * (1 - p_sender.alert_share * case v_next.urgency when 5 then 0.5 when 6 then 1 end);
        insert into core.send_slots (message_id, channel, provider, parts, starts_at, ends_at)
        values (
            v_next.message_id, p_sender.channel, p_sender.provider, v_next.parts, v_plan.free_at,
            v_plan.free_at + interval '10 seconds'
        );
        perform core.enqueue_task(
            v_next.queue, v_next.task, jsonb_build_array(v_next.message_id), v_plan.free_at - clock_timestamp(),
            case v_next.urgency when 0 then 'call' else 'timed' end
        );
        v_length := make_interval(secs => coalesce(v_next.parts / p_sender.per_second, 0));
        if v_next.is_code then
            v_plan.next_code_at := v_plan.free_at + v_length / c_code_share;
        end if;
        v_plan.free_at := v_plan.free_at + v_length;
        v_slots := v_slots + 1;
        v_used := v_used + v_next.parts;
    end loop;
    if found then
        update core.sender_schedules as s set free_at = v_plan.free_at, next_code_at = v_plan.next_code_at
        where s.channel = p_sender.channel and s.provider = p_sender.provider;
    end if;
end
$$;

comment on function core.assign_slots(core.senders) is
'Gives the next three seconds of a limited sender to its most urgent messages, and queues a task for each at its '
'time.';
grant execute on function core.assign_slots(core.senders) to saferoute_tasks;
