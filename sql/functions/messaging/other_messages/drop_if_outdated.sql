create or replace function core.drop_if_outdated(p_message core.outbound_messages) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set enable_seqscan = 'off'
as $$
declare
    v_why constant text := case
        when p_message.not_after <= clock_timestamp() then 'it came too late' else core.why_withheld(p_message)
    end;
begin
    if v_why is null and not core.is_outdated_notice(p_message) then
        return false;
    end if;
    perform from core.outbound_messages as m
    where
        m.message_id = p_message.message_id and m.status is not distinct from p_message.status
        and m.claimed_until is not distinct from p_message.claimed_until
    for no key update skip locked;
    if not found then -- A worker has taken it meanwhile.
        return true;
    elsif v_why is null then
        perform core.postpone_notice(p_message.message_id);
    else
        update core.outbound_messages as m set status = 'failed', parameters = '{}', error = v_why, claimed_until = null
        where m.message_id = p_message.message_id;
    end if;
    if p_message.kind = 'warning' then
        perform core.pass_on_place(p_message);
    end if;
    return true;
end
$$;

comment on function core.drop_if_outdated(core.outbound_messages) is
'Returns whether a waiting message is out of date, and gives it up or postpones it if so.';
grant execute on function core.drop_if_outdated(core.outbound_messages) to saferoute_tasks;
