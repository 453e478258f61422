create or replace function core.take_turn(p_sender core.senders, p_message_id uuid) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if core.has_turn(p_sender, p_message_id) then
        return true;
    elsif p_sender.free_at < clock_timestamp() + interval '1 second' then
        perform core.assign_slots(p_sender);
    end if;
    return core.has_turn(p_sender, p_message_id);
end
$$;

comment on function core.take_turn(core.senders, uuid) is
'Returns core.has_turn, after giving out the slots of a sender that is about to be idle. So a lone message does not '
'wait for the next sweep.';
grant execute on function core.take_turn(core.senders, uuid) to saferoute_tasks;
