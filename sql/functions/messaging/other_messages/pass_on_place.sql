create or replace function core.pass_on_place(p_dropped core.outbound_messages) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    update core.outbound_messages as m set next_attempt_at = p_dropped.next_attempt_at
    where m.message_id in (
        select n.message_id from core.outbound_messages as n
        where
            n.address = p_dropped.address and n.channel = p_dropped.channel and n.kind = p_dropped.kind
            -- Without coalesce, the planner could read the whole backlog to find her message.
            and coalesce(n.status = 'queued' and n.attempts = 0, false)
            and n.next_attempt_at > p_dropped.next_attempt_at
        for no key update skip locked
    );
end
$$;

comment on function core.pass_on_place(core.outbound_messages) is
'Gives the place of a dropped warning in the backlog to the one that has replaced it. Otherwise the same walkers would '
'get every warning, and the others none.';
grant execute on function core.pass_on_place(core.outbound_messages) to saferoute_tasks;
