create or replace function core.due_messages(p_queue text, p_limit integer, p_before timestamptz default null) returns setof uuid
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select m.message_id
    from core.outbound_messages as m
    where m.status in ('queued', 'claimed') and m.next_attempt_at <= clock_timestamp()
        and (m.claimed_until is null or m.claimed_until <= clock_timestamp())
        and core.message_queue(m.parameters) = p_queue
        and m.next_attempt_at < coalesce(p_before, 'infinity')
        and not exists (select from core.awaited_sender(m.message_id, m.channel, m.address))
    order by m.next_attempt_at
    limit p_limit;
end
$$;

comment on function core.due_messages(text, integer, timestamptz) is
'Returns the ids of up to p_limit due and unclaimed messages that belong on the task queue p_queue, longest waiting first. p_before leaves out those that became due later.';
grant execute on function core.due_messages(text, integer, timestamptz) to saferoute_tasks;
