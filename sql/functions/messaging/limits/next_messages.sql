create or replace function core.next_messages(p_sender core.senders)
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
                and core.needs_slot(p_sender, d.delivery_id, d.address)
            order by d.turn, d.next_attempt_at
            limit v_most
        ) as h
        cross join lateral (
            select l.* from core.backlog as l where l.message_id = h.delivery_id offset 0 -- noqa: AM09
        ) as b
        union all
        select h.*
        from (values (true), (false)) as c (is_code)
        cross join lateral (
            select b.* from (
                select l.* from core.backlog as l
                where l.task = 'send_message' and l.channel = p_sender.channel and l.is_code = c.is_code
                order by l.urgency, l.due_at
                offset 0
            ) as b
            where core.needs_slot(p_sender, b.message_id, b.address)
            order by b.urgency, b.due_at
            limit v_most
        ) as h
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
            when w.is_code and p_sender.next_code_at <= clock_timestamp()
                and row_number() over (partition by w.is_code order by w.due_at) = 1 then -1
            -- Only one of a walker's messages can be the first word about her.
            when w.urgency = 1 and w.place > 1 then 3
            else w.urgency
        end,
        not w.is_code, w.turns + w.place, w.due_at, w.address;
end
$$;

comment on function core.next_messages(core.senders) is
'Lists the head of a sender''s backlog in the order in which it should leave: by urgency, and then with the walkers '
'taking turns. The oldest one-time code goes first if its share is due.';
grant execute on function core.next_messages(core.senders) to saferoute_tasks;
