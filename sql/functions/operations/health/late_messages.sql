create or replace function core.late_messages()
returns table (is_alert boolean, channel text, provider text, label text, urgency integer, due_at timestamptz)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    with late as (
        select
            true as is_alert, d.delivery_id as message_id, d.channel, d.address, r.label,
            case d.reason when 'call' then 0 when 'alarm' then 1 else r.urgency end as urgency, d.next_attempt_at
        from core.sendable_deliveries as d
        inner join core.delivery_reasons as r on d.reason = r.reason
        where d.next_attempt_at < clock_timestamp() - (select core.threshold_time('delivery_red_s'))
        union all
        select false, m.message_id, m.channel, m.address, k.label, k.urgency, m.next_attempt_at
        from core.outbound_messages as m
        inner join core.message_kinds as k on m.kind = k.kind
        where
            m.status in ('queued', 'claimed')
            and m.next_attempt_at < clock_timestamp() - (select core.threshold_time('code_yellow_s'))
    )

    select l.is_alert, l.channel, s.provider, l.label, l.urgency, l.next_attempt_at
    from late as l
    left join lateral core.sender_for(l.message_id, l.channel, l.address) as f on f.is_limited
    -- Every sweep renews the schedule while messages wait. If it is old, they wait for the workers instead.
    left join core.sender_schedules as s
        on f.channel = s.channel and f.provider = s.provider and s.free_at > clock_timestamp() - interval '10 seconds';
end
$$;

comment on function core.late_messages() is
'Lists the messages that have been due for longer than their threshold. "provider" names the sender whose limits '
'hold a message back, and is null if it waits for a worker.';
