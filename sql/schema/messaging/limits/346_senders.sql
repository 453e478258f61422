-- A provider accepts more than it can send, and queues the rest in order. If its limits are known, the backlog stays
-- here instead, where the most urgent message can go first and a needless one can be taken back.
create table if not exists core.senders (
    channel text not null check (channel in ('sms', 'voice', 'email')),
    provider text not null,
    per_second float8 check (per_second between 0.05 and 100000),
    calls_at_once integer constraint calls_at_once_needs_voice check (calls_at_once is null or channel = 'voice'),
    per_day integer check (per_day > 0),
    alert_share float8 not null default 0.3 check (alert_share between 0 and 1),
    is_limited boolean not null generated always as (num_nonnulls(per_second, calls_at_once, per_day) > 0) stored,
    place integer not null default 1,
    prefixes text[] not null default '{""}',
    has_receipts boolean not null default true,
    primary key (channel, provider),
    check (calls_at_once > 0)
) with (fillfactor = 50);
comment on table core.senders is
'The providers of SMS, calls and e-mail. Workers add the rows, and the operator states the limits in ops.senders.';
comment on column core.senders.is_limited is 'Whether a message needs a row in core.send_slots before it may leave.';
comment on column core.senders.place is 'The order in which the providers of a channel are tried.';
comment on column core.senders.prefixes is 'The addresses that it serves, as in core.channel_offers.';
comment on column core.senders.has_receipts is 'Whether it reports deliveries to us.';

-- This is a table of its own, and has no foreign key, so that an operator's open transaction holds up no message.
create table if not exists core.sender_schedules (
    channel text not null,
    provider text not null,
    free_at timestamptz not null default '-infinity',
    next_code_at timestamptz not null default '-infinity',
    primary key (channel, provider)
) with (fillfactor = 50);
comment on table core.sender_schedules is 'How far ahead each limited sender is booked. Only workers write it.';
comment on column core.sender_schedules.free_at is 'When it will have sent every message that has had a slot.';
comment on column core.sender_schedules.next_code_at is
'When a one-time code may next go ahead of all messages but calls for help.';

create table if not exists core.send_slots (
    message_id uuid primary key,
    channel text not null,
    provider text not null,
    parts integer not null,
    starts_at timestamptz not null,
    ends_at timestamptz not null
);
comment on table core.send_slots is 'The messages that a limited sender takes next, and its calls in progress.';
comment on column core.send_slots.message_id is 'A row of core.alert_deliveries or of core.outbound_messages.';
comment on column core.send_slots.parts is 'The estimated SMS parts, or else 1. It is 0 once a call has begun.';
comment on column core.send_slots.starts_at is 'When the message may leave.';
comment on column core.send_slots.ends_at is 'When the slot expires if it is unused, or if its call reports no end.';

create table if not exists core.sender_usage (
    channel text not null,
    provider text not null,
    hour_at timestamptz not null,
    parts integer not null,
    primary key (channel, provider, hour_at)
) with (fillfactor = 50);
comment on table core.sender_usage is 'The SMS parts, calls or e-mails of each limited sender, by hour, for a day.';

grant select, insert, update, delete on core.senders, core.sender_schedules, core.send_slots, core.sender_usage
to saferoute_tasks;
