create or replace function core.is_lone_call(p_sender core.senders, p_delivery core.alert_deliveries) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set enable_seqscan = 'off'
as $$
declare
    -- Slots alone never book a sender this far ahead, so only earlier calls for help can.
    c_longest_queue constant interval := '10 seconds';
begin
    if p_delivery.reason <> 'call' or p_sender.calls_at_once is not null
        or core.sender_free_at(p_sender) > clock_timestamp() + c_longest_queue then
        return false;
    end if;
    return not exists (
        select from core.alert_deliveries as d
        where d.channel = p_delivery.channel and d.reason = 'call' and d.state = 'queued' and d.turn > 0
            and d.alert_id <> p_delivery.alert_id and coalesce(d.next_attempt_at <= clock_timestamp(), false)
    );
end
$$;

comment on function core.is_lone_call(core.senders, core.alert_deliveries) is
'Returns whether a message tells of the only call for help that is waiting. It then needs no slot, so that a rate '
'which is set too low does not delay a single SOS.';
grant execute on function core.is_lone_call(core.senders, core.alert_deliveries) to saferoute_tasks;
