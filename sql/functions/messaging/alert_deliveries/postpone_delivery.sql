create or replace function core.postpone_delivery(p_delivery core.alert_deliveries, p_asks_sender boolean)
returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_sender core.senders;
    v_until timestamptz;
    v_error text;
begin
    if p_delivery.kind in ('cancelled', 'resolved') then
        -- If she has pressed again, only the end of that countdown shows whether the all-clear is true.
        select max(a.due_at) + interval '3 seconds' into v_until from core.alerts as a
        where a.user_id = p_delivery.user_id and a.state = 'countdown' and not a.is_drill;
    elsif p_delivery.tier <> 1 then
        v_until := core.repeat_waits_until(p_delivery);
    end if;
    if coalesce(v_until <= clock_timestamp(), true) then
        -- A rehearsal must not take the senders' lock, for which real messages would wait.
        if not p_asks_sender or core.is_dry_run() then
            return false;
        end if;
        select s.* into v_sender
        from core.sender_for(p_delivery.delivery_id, p_delivery.channel, p_delivery.address) as s;
        v_until := core.next_trial_at(v_sender.provider);
        if v_until is null and core.is_lone_call(v_sender, p_delivery) then
            return false;
        elsif v_until is null then
            return not core.take_turn(
                p_delivery.delivery_id, p_delivery.channel, p_delivery.address, p_delivery.reason = 'call'
            );
        end if;
        v_error := v_sender.provider || ' is down';
        perform core.wake_for_delivery(p_delivery, v_until - clock_timestamp());
    end if;
    update core.alert_deliveries as d set next_attempt_at = v_until, error = coalesce(v_error, d.error)
    where d.delivery_id = p_delivery.delivery_id;
    return true;
end
$$;

comment on function core.postpone_delivery(core.alert_deliveries, boolean) is
'Returns true if a due delivery must wait, so that no text is made for it yet. p_asks_sender may be false if no '
'sender has a limit or an open circuit breaker.';
grant execute on function core.postpone_delivery(core.alert_deliveries, boolean) to saferoute_tasks;
