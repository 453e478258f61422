create or replace function core.note_message_status(p_message_id uuid, p_status text, p_is_final boolean)
returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_address constant text := (select m.address from core.outbound_messages as m where m.message_id = p_message_id);
begin
    if p_status = 'failed' and p_is_final then
        perform tasks.note_dead_address(p_message_id);
    elsif p_status = 'failed' then
        -- A walker without a signal must still learn this. A lost warning is followed by the next one.
        update core.outbound_messages as m set
            status = 'queued', sent_at = null, claim_id = null,
            next_attempt_at = clock_timestamp() + greatest(clock_timestamp() - m.created_at, '30 seconds')
        where m.message_id = p_message_id and m.status = 'sent' and m.template = 'nobody_reached';
    elsif p_status in ('delivered', 'read') then
        perform core.note_working_address(p_message_id, v_address);
    end if;
    delete from core.send_slots as s where s.message_id = p_message_id and p_status in ('failed', 'ended');
    return v_address is not null;
end
$$;

comment on function core.note_message_status(uuid, text, boolean) is
'Records a provider''s report on a message that is no delivery, such as a warning to a walker. Returns false if there '
'is no such message.';
grant execute on function core.note_message_status(uuid, text, boolean) to saferoute_tasks;
