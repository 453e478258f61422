-- migration: data
-- The workers' schedule leaves the row in which operators state a sender's limits. A database that is older than the
-- table of senders lacks these columns, so they are read by name.
insert into core.sender_schedules (channel, provider, free_at, next_code_at)
select
    s.channel,
    s.provider,
    (to_jsonb(s) ->> 'free_at')::timestamptz as free_at,
    (to_jsonb(s) ->> 'next_code_at')::timestamptz as next_code_at
from core.senders as s
where s.is_limited and to_jsonb(s) ? 'free_at'
on conflict do nothing;

-- Only the kind of an unsent message matters.
update core.outbound_messages as m set kind = core.message_kind(m.template, m.parameters)
where m.status in ('queued', 'claimed');
