create or replace function tasks.note_message_sent(
    p_claim_id uuid, p_provider text, p_provider_id text, p_parts integer default null
) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_message core.outbound_messages;
begin
    update core.outbound_messages as m set
        status = 'sent', sent_at = clock_timestamp(), provider = p_provider, provider_id = p_provider_id,
        -- core.note_message_status may have to send this notice again. It contains no secret.
        parameters = case when m.template = 'nobody_reached' then m.parameters else '{}' end,
        claimed_until = null, error = case when m.template = 'test' then m.error end
    where m.claim_id = p_claim_id and m.status = 'claimed'
    returning m.* into v_message;
    if not found then
        return exists (select from core.outbound_messages as m where m.claim_id = p_claim_id);
    elsif v_message.endpoint_id is not null then
        perform core.note_access_used('endpoint', v_message.endpoint_id);
    elsif v_message.channel = 'email' then
        perform core.note_working_address(v_message.message_id, v_message.address);
    end if;
    perform core.settle_slot(
        v_message.message_id, v_message.channel, p_provider,
        case v_message.channel when 'sms' then coalesce(p_parts, v_message.parts) else 1 end
    );
    return true;
end
$$;

comment on function tasks.note_message_sent(uuid, text, text, integer) is
'Records that the provider has accepted a message, and erases the code or link that it contained. p_parts is the '
'true number of SMS parts. Returns false if another worker now holds the lease.';
alter function tasks.note_message_sent(uuid, text, text, integer) owner to saferoute_tasks;
grant execute on function tasks.note_message_sent(uuid, text, text, integer) to worker;
