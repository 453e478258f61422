create or replace function core.settle_slot(p_message_id uuid, p_channel text, p_provider text, p_parts integer)
returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- A call rings for up to 40 s, and reads its text three times.
    c_longest_call constant interval := '150 seconds';
    v_sender core.senders;
    v_planned integer;
begin
    select s.* into v_sender from core.senders as s
    where s.channel = p_channel and s.provider = p_provider and s.is_limited;
    if not found then
        return;
    end if;
    perform core.lock_schedule(v_sender);
    select s.parts into v_planned from core.send_slots as s
    where s.message_id = p_message_id and s.provider = p_provider;
    if p_channel = 'voice' and p_parts > 0 then
        update core.send_slots as s set parts = 0, ends_at = clock_timestamp() + c_longest_call
        where s.message_id = p_message_id;
    else
        delete from core.send_slots as s where s.message_id = p_message_id;
    end if;
    update core.sender_schedules as s set
        free_at = greatest(s.free_at, clock_timestamp())
            + make_interval(secs => (p_parts - coalesce(v_planned, 0)) / v_sender.per_second)
    where s.channel = p_channel and s.provider = p_provider and v_sender.per_second is not null
        and p_parts is distinct from v_planned;
    insert into core.sender_usage as u (channel, provider, hour_at, parts)
    values (p_channel, p_provider, date_trunc('hour', clock_timestamp(), 'UTC'), p_parts)
    on conflict (channel, provider, hour_at) do update set parts = u.parts + excluded.parts;
    -- The planned messages would now leave the sender idle, or wait at the provider ahead of the next call for help.
    if abs(p_parts - coalesce(v_planned, 0)) / v_sender.per_second >= 0.5 then
        perform core.take_back_slots(v_sender);
    end if;
    -- The last planned message plans the next ones, because the sweep is late when the workers are busy.
    if not exists (
        select from core.send_slots as s where s.channel = p_channel and s.provider = p_provider and s.parts > 0
    ) then
        perform core.assign_slots(v_sender);
    end if;
end
$$;

comment on function core.settle_slot(uuid, text, text, integer) is
'Counts a message that a provider has accepted against its limits, with its true number of parts. A call keeps its '
'slot until it ends. A message without a slot, such as our answer to an SMS, counts too. With no parts, it '
'frees the slot of a message that was withheld.';
grant execute on function core.settle_slot(uuid, text, text, integer) to saferoute_tasks;
