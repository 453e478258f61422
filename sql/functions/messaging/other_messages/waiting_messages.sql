create or replace function core.waiting_messages(p_channel text, p_kind text) returns setof core.outbound_messages
language sql stable parallel safe security invoker
as $$
select m.* from core.outbound_messages as m
where
    m.channel = p_channel and m.kind = p_kind and m.status not in ('sent', 'failed')
    and greatest(m.next_attempt_at, m.claimed_until) <= (select clock_timestamp())
$$;

comment on function core.waiting_messages(text, text) is
'Lists the due and unclaimed messages of one channel and kind. It sets no search_path, so that '
'PostgreSQL can inline it, and read only as many as the caller takes.';
grant execute on function core.waiting_messages(text, text) to saferoute_tasks;
