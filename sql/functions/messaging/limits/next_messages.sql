create or replace function core.next_messages(p_sender core.senders, p_is_code_due boolean)
returns table (message_id uuid, task text, queue text, parts integer, urgency integer, is_code boolean)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
-- A plan that was made while the table was empty must also stop at the head of a backlog.
set enable_seqscan = 'off'
set enable_bitmapscan = 'off'
set jit = 'off'
as $$
declare
    -- This is more than core.assign_slots can give out at once.
    v_most constant integer := 20 + least(ceil(3 * p_sender.per_second), p_sender.calls_at_once, 1000);
    -- The search passes over this many messages of a kind that have become outdated since the last sweep.
    c_outdated constant integer := 500;
begin
    -- The comment on core.backlog.urgency gives the order.
    return query
    with heads as (
        select b.*
        from core.delivery_reasons as r
        cross join lateral (
            select d.delivery_id from core.alert_deliveries as d
            where d.channel = p_sender.channel and d.reason = r.reason and d.state = 'queued' and d.turn > 0
                -- Without coalesce, the planner could choose the index of all queued deliveries.
                and coalesce(greatest(d.next_attempt_at, d.claimed_until) <= clock_timestamp(), false)
                and (select core.is_sendable(a, d) from core.alerts as a where a.alert_id = d.alert_id)
                and (
                    select a.provider = p_sender.provider and not a.has_slot
                    from core.awaited_sender(d.delivery_id, d.channel, d.address) as a
                )
            order by d.turn, d.next_attempt_at
            limit v_most
        ) as h
        cross join lateral (
            select l.* from core.backlog as l where l.message_id = h.delivery_id offset 0 -- noqa: AM09
        ) as b
        union all
        select b.*
        from core.message_kinds as k
        cross join lateral (
            select l.*
            from (
                select m.message_id from core.waiting_messages(p_sender.channel, k.kind) as m
                where (
                    select a.provider = p_sender.provider and not a.has_slot
                    from core.awaited_sender(m.message_id, m.channel, m.address) as a
                )
                order by m.next_attempt_at
                limit v_most + c_outdated
            ) as h
            cross join lateral (
                select o.* from core.backlog as o where o.message_id = h.message_id offset 0 -- noqa: AM09
            ) as l
            limit v_most -- noqa: AM09
        ) as b
    ),

    waiting as (
        select
            b.*,
            row_number() over (partition by b.user_id order by b.urgency, b.due_at, b.priority, b.address) as place
        from heads as b
    )

    select w.message_id, w.task, w.queue, w.parts, w.urgency, w.is_code
    from waiting as w
    order by
        case
            when w.urgency = 0 then -1
            when w.is_code and p_is_code_due and row_number() over (partition by w.is_code order by w.due_at) = 1 then 0
            -- Only one of a walker's messages can be the first word about her.
            when w.urgency = 1 and w.place > 1 then 3
            else w.urgency
        end,
        w.urgency = 0 and w.was_tried, not w.is_code, w.turns + w.place, w.due_at, w.address;
end
$$;

comment on function core.next_messages(core.senders, boolean) is
'Lists the head of a sender''s backlog in the order in which it should leave: by urgency, and then with the walkers '
'taking turns. With p_is_code_due, the oldest one-time code goes right after the calls for help.';
grant execute on function core.next_messages(core.senders, boolean) to saferoute_tasks;
