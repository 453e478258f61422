create or replace function core.take_turn(p_message_id uuid, p_channel text, p_address text, p_is_call boolean)
returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_awaited record;
    v_sender core.senders;
begin
    select a.* into v_awaited from core.awaited_sender(p_message_id, p_channel, p_address) as a;
    if not found then
        perform core.allow_for_delay(p_message_id);
        return true;
    end if;
    select s.* into v_sender from core.senders as s where s.channel = p_channel and s.provider = v_awaited.provider;
    if p_is_call and not v_awaited.has_slot then
        perform core.take_back_slots(v_sender);
    elsif core.sender_free_at(v_sender) >= clock_timestamp() + interval '1 second' then
        return false;
    end if;
    perform core.assign_slots(v_sender);
    return not exists (select from core.awaited_sender(p_message_id, p_channel, p_address));
end
$$;

comment on function core.take_turn(uuid, text, text, boolean) is
'Returns whether a message may leave now, because its sender has no limit or its slot has begun. It first gives out '
'the slots of a sender that is about to be idle, so that a lone message does not wait for the next sweep. A call for '
'help takes back the slots that have not begun.';
grant execute on function core.take_turn(uuid, text, text, boolean) to saferoute_tasks;
