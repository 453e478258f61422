create or replace function core.next_messages(p_sender core.senders)
returns table (message_id uuid, task text, queue text, parts integer, urgency integer, is_code boolean)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
begin
    return query
    with waiting as (
        select
            b.*,
            row_number() over (partition by b.user_id order by b.urgency, b.due_at, b.priority, b.address) as place
        from core.backlog as b
        where b.channel = p_sender.channel
            and not exists (select from core.send_slots as s where s.message_id = b.message_id)
            and (core.sender_for(b.message_id, b.channel, b.address)).provider = p_sender.provider
    )
    select w.message_id, w.task, w.queue, w.parts, w.urgency, w.is_code
    from waiting as w
    order by
        case
            when w.is_code and p_sender.next_code_at <= clock_timestamp()
                and row_number() over (partition by w.is_code order by w.due_at) = 1 then 0
            -- Only one of a walker's messages can be the first word about her.
            when w.urgency = 1 and w.place > 1 then 3
            else w.urgency
        end,
        not w.is_code, w.turns + w.place, w.due_at, w.address;
end
$$;

comment on function core.next_messages(core.senders) is
'Lists a sender''s backlog in the order in which it should leave: by urgency, and then with the walkers taking turns. '
'The oldest one-time code goes first if its share is due.';
grant execute on function core.next_messages(core.senders) to saferoute_tasks;
