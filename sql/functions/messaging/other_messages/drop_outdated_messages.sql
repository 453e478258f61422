create or replace function core.drop_outdated_messages() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
-- A plan that was made while the table was empty must also stop at the head of a backlog.
set enable_seqscan = 'off'
set enable_bitmapscan = 'off'
set jit = 'off'
as $$
declare
    -- A sweep reads each kind until it has found this many current messages, so the rest of a backlog costs it nothing.
    c_current constant integer := 50;
    c_most constant integer := 1000;
    v_kind record;
    v_current integer;
    v_message core.outbound_messages;
begin
    for v_kind in
        select distinct s.channel, k.kind from core.senders as s cross join core.message_kinds as k where s.is_limited
    loop
        v_current := 0;
        for v_message in
            select m.* from core.waiting_messages(v_kind.channel, v_kind.kind) as m
            order by m.next_attempt_at
            limit c_most
        loop
            continue when core.drop_if_outdated(v_message);
            v_current := v_current + 1;
            exit when v_current = c_current;
        end loop;
    end loop;
end
$$;

comment on function core.drop_outdated_messages() is
'Gives up the messages at the head of a limited sender''s backlog that are out of date, so that they take neither a '
'slot nor a task. Messages about alerts need no such step, because core.queue_deliveries replaces them.';
grant execute on function core.drop_outdated_messages() to saferoute_tasks;
