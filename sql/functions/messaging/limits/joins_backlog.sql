create or replace function ops.joins_backlog(p_message_id uuid, p_alert_id uuid, p_channel text, p_address text)
returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
-- A plan that was made while the tables were empty must also stop at the head of a backlog.
set enable_seqscan = 'off'
set enable_bitmapscan = 'off'
set jit = 'off'
as $$
begin
    if not exists (select from core.sender_for(p_message_id, p_channel, p_address) as s where s.is_limited) then
        return false;
    end if;
    return exists (
        select from core.alert_deliveries as d
        where
            d.channel = p_channel and d.state = 'queued' and d.turn > 0 and d.alert_id is distinct from p_alert_id
            -- Without coalesce, the planner could choose the index of all queued deliveries.
            and coalesce(greatest(d.next_attempt_at, d.claimed_until) <= clock_timestamp(), false)
    ) or exists (
        select from core.outbound_messages as m
        where
            m.channel = p_channel and m.status not in ('sent', 'failed') and m.message_id <> p_message_id
            and greatest(m.next_attempt_at, m.claimed_until) <= clock_timestamp()
    );
end
$$;

comment on function ops.joins_backlog(uuid, uuid, text, text) is
'Returns whether a message has a limited sender, and others already wait on its channel. It then gets its task only '
'with its slot, from core.assign_slots. The first to wait needs a task, or it would wait for the next sweep. The '
'function is SECURITY DEFINER because the API may not read other people''s messages.';
grant execute on function ops.joins_backlog(uuid, uuid, text, text) to saferoute_api, saferoute_auth, saferoute_tasks;
