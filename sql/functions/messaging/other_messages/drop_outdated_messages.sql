create or replace function core.drop_outdated_messages() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
-- A plan that was made while the table was empty must also stop at the head of a backlog.
set enable_seqscan = 'off'
set enable_bitmapscan = 'off'
set jit = 'off'
as $$
declare
    -- A sweep thus clears a hundred messages of each kind a second, and the rest of a backlog costs it nothing.
    c_head constant integer := 200;
    v_message core.outbound_messages;
    v_why text;
begin
    for v_message in
        select h.*
        from (select distinct s.channel from core.senders as s where s.is_limited) as c
        cross join core.message_kinds as k
        cross join lateral (
            select m.* from core.waiting_messages(c.channel, k.kind) as m order by m.next_attempt_at limit c_head
        ) as h
    loop
        v_why := case
            when v_message.not_after <= clock_timestamp() then 'it came too late' else core.why_withheld(v_message)
        end;
        continue when v_why is null and not core.is_outdated_notice(v_message);
        perform from core.outbound_messages as m
        where
            m.message_id = v_message.message_id and m.status is not distinct from v_message.status
            and m.claimed_until is not distinct from v_message.claimed_until
        for no key update skip locked;
        continue when not found; -- A worker has taken it meanwhile.
        if v_why is null then
            perform core.postpone_notice(v_message.message_id);
        else
            update core.outbound_messages as m set
                status = 'failed', parameters = '{}', error = v_why, claimed_until = null
            where m.message_id = v_message.message_id;
        end if;
        if v_message.kind = 'warning' then
            perform core.pass_on_place(v_message);
        end if;
    end loop;
end
$$;

comment on function core.drop_outdated_messages() is
'Gives up the messages at the head of a limited sender''s backlog that are out of date, so that they take neither a '
'slot nor a task. Messages about alerts need no such step, because core.queue_deliveries replaces them.';
grant execute on function core.drop_outdated_messages() to saferoute_tasks;
