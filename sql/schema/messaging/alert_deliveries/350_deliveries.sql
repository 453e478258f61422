-- Retry policies, one row per channel. They apply to alert deliveries and to other messages.
create table if not exists core.delivery_policies (
    channel text primary key references core.channels,
    attempts smallint not null check (attempts between 1 and 100),
    first_wait interval not null check (first_wait > '0'),
    longest_wait interval not null,
    longest_retry_after interval not null,
    check (longest_wait >= first_wait)
);
comment on table core.delivery_policies is 'How many times a message is tried, and the backoff between attempts. Adjust the rows to your providers'' requirements. Changes apply from the next failure.';
comment on column core.delivery_policies.channel is 'One of core.channels.';
comment on column core.delivery_policies.attempts is 'The number of failed attempts after which a message is abandoned as a dead letter.';
comment on column core.delivery_policies.first_wait is 'The maximum wait after the first failure. The maximum doubles with each further failure, and the actual wait is a random time up to that maximum (full jitter).';
comment on column core.delivery_policies.longest_wait is 'The cap on the wait between attempts.';
comment on column core.delivery_policies.longest_retry_after is 'The cap on a provider''s Retry-After. If it asks for a longer pause, the message is retried after this time.';
insert into core.delivery_policies (channel, attempts, first_wait, longest_wait, longest_retry_after) values
('sms', 8, '2 s', '2 min', '5 min'),
('voice', 5, '5 s', '2 min', '5 min'),
('email', 8, '5 s', '10 min', '30 min'),
('webhook', 8, '2 s', '10 min', '30 min')
on conflict do nothing;
-- Every other channel starts with this policy.
insert into core.delivery_policies (channel, attempts, first_wait, longest_wait, longest_retry_after)
select
    c.channel,
    6 as attempts,
    '2 s' as first_wait,
    '2 min' as longest_wait,
    '5 min' as longest_retry_after
from core.channels as c
where c.address_kind <> 'account'
on conflict do nothing;
grant select on core.delivery_policies to saferoute_tasks;

-- This index finds the delivery when a worker reports its result by claim_id.
create index if not exists alert_deliveries_claim on core.alert_deliveries (claim_id) where claim_id is not null;
create index if not exists outbound_messages_claim on core.outbound_messages (claim_id) where claim_id is not null;
create index if not exists outbound_messages_due on core.outbound_messages (next_attempt_at)
where status in ('queued', 'claimed');

grant select, update on core.outbound_messages to saferoute_tasks;
grant select on core.cities to saferoute_tasks;
