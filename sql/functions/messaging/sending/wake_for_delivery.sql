create or replace function core.wake_for_delivery(p_delivery core.alert_deliveries, p_delay interval default '0')
returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_delivery.reason <> 'call' then
        if ops.joins_backlog(p_delivery.delivery_id, p_delivery.alert_id, p_delivery.channel, p_delivery.address) then
            return false;
        end if;
    end if;
    perform core.enqueue_task(
        'alarm', 'deliver', jsonb_build_array(p_delivery.delivery_id), p_delay,
        case p_delivery.reason when 'call' then 'call' else 'usual' end
    );
    return true;
end
$$;

comment on function core.wake_for_delivery(core.alert_deliveries, interval) is
'Queues the task that sends a delivery after p_delay, unless it must first wait for a slot. Returns whether it did. A '
'call for help always gets a task, which goes ahead of all others.';
grant execute on function core.wake_for_delivery(core.alert_deliveries, interval) to saferoute_api, saferoute_tasks;
