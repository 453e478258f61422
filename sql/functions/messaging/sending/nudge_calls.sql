create or replace function core.nudge_calls() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set enable_seqscan = 'off'
set jit = 'off'
as $$
begin
    perform core.wake_for_delivery(c.delivery)
    from (
        select d as delivery from core.channels as k
        inner join core.alert_deliveries as d on k.channel = d.channel
        where
            d.reason = 'call' and d.state = 'queued' and d.turn > 0
            -- Without coalesce, the planner could choose the index of all queued deliveries.
            and coalesce(greatest(d.next_attempt_at, d.claimed_until) < clock_timestamp() - interval '2 seconds', false)
            and (select core.is_sendable(a, d) from core.alerts as a where a.alert_id = d.alert_id)
            and not exists (select from core.awaited_sender(d.delivery_id, d.channel, d.address))
        -- If the workers are behind with the calls themselves, more tasks would only slow them down.
        limit 8 -- noqa: AM09
    ) as c;
end
$$;

comment on function core.nudge_calls() is
'Queues another task for a few calls for help that no worker has taken within two seconds. While other tasks wait, '
'tasks.nudge cannot tell that a task was lost, and a call for help must not wait until they have drained.';
grant execute on function core.nudge_calls() to saferoute_tasks;
