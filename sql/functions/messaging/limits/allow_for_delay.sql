create or replace function core.allow_for_delay(p_message_id uuid) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Smaller delays are usual, and waiting for each of them would leave the sender idle.
    c_tolerance constant interval := '0.5 seconds';
    v_slot core.send_slots;
    v_sender core.senders;
    v_free_at timestamptz;
begin
    select s.* into v_slot from core.send_slots as s
    where s.message_id = p_message_id and s.parts > 0 and s.starts_at < clock_timestamp() - c_tolerance;
    if not found then
        return;
    end if;
    select s.* into v_sender from core.senders as s where s.channel = v_slot.channel and s.provider = v_slot.provider;
    perform core.lock_senders();
    select clock_timestamp() + make_interval(secs => sum(s.parts) / v_sender.per_second) into v_free_at
    from core.send_slots as s
    where s.channel = v_slot.channel and s.provider = v_slot.provider and s.starts_at >= v_slot.starts_at;
    update core.sender_schedules as s set free_at = v_free_at - c_tolerance / 2
    where s.channel = v_slot.channel and s.provider = v_slot.provider and s.free_at < v_free_at - c_tolerance;
    if found then
        perform core.take_back_slots(v_sender);
    end if;
end
$$;

comment on function core.allow_for_delay(uuid) is
'Moves a sender''s schedule back if this message leaves later than its slot says. The following ones would otherwise '
'wait at the provider, ahead of every call for help, for as long as the backlog lasts.';
grant execute on function core.allow_for_delay(uuid) to saferoute_tasks;
