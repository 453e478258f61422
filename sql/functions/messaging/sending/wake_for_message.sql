create or replace function core.wake_for_message(p_message core.outbound_messages, p_delay interval default '0')
returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if not ops.joins_backlog(p_message.message_id, null, p_message.channel, p_message.address) then
        perform core.enqueue_task(
            core.message_queue(p_message.parameters), 'send_message', jsonb_build_array(p_message.message_id), p_delay
        );
    end if;
end
$$;

comment on function core.wake_for_message(core.outbound_messages, interval) is
'Queues the task that sends a message after p_delay, unless it must first wait for a slot.';
grant execute on function core.wake_for_message(core.outbound_messages, interval)
to saferoute_api, saferoute_auth, saferoute_tasks;
