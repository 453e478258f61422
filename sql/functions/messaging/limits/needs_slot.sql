create or replace function core.needs_slot(p_sender core.senders, p_message_id uuid, p_address text) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return not exists (select from core.send_slots as s where s.message_id = p_message_id)
        and (core.sender_for(p_message_id, p_sender.channel, p_address)).provider = p_sender.provider;
end
$$;

comment on function core.needs_slot(core.senders, uuid, text) is
'Returns whether a message would leave through this sender, and has no slot yet.';
grant execute on function core.needs_slot(core.senders, uuid, text) to saferoute_tasks;
