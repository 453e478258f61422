create table if not exists core.inboxes (
    user_id uuid primary key,
    last_sequence bigint not null default 0
);
comment on table core.inboxes is 'One row for each account that receives alerts in the app.';
comment on column core.inboxes.user_id is 'The account.';
comment on column core.inboxes.last_sequence is 'The sequence number of the newest entry. The row is locked while an entry is added. A transaction that needs several inboxes locks them in user id order, to avoid deadlocks.';

create table if not exists core.inbox_entries (
    user_id uuid not null,
    sequence bigint not null,
    alert_id uuid,
    walker_id uuid,
    event text not null,
    message jsonb not null,
    told_at timestamptz not null default clock_timestamp(),
    primary key (user_id, sequence)
);
comment on table core.inbox_entries is 'Each account''s alert notifications, numbered without gaps. The live gateway sends them, and alerts_since reads them.';
comment on column core.inbox_entries.user_id is 'The recipient: a contact''s account, or the walker.';
comment on column core.inbox_entries.sequence is 'The entry''s number within the inbox, counted from 1.';
comment on column core.inbox_entries.alert_id is 'The alert that the entry is about; null for a message from a walk''s watch to its walker.';
comment on column core.inbox_entries.walker_id is 'The walker whose alert it is. The entry is deleted when they are erased.';
comment on column core.inbox_entries.event is 'The event that the entry reports, such as raised or resolved.';
comment on column core.inbox_entries.message is 'The message sent to the app, as documented in docs/reference/live.md.';
comment on column core.inbox_entries.told_at is 'When the entry was created.';
create index if not exists inbox_entries_walker on core.inbox_entries (walker_id);
create index if not exists inbox_entries_alert on core.inbox_entries (alert_id);
create index if not exists inbox_entries_old on core.inbox_entries (told_at);

grant select, insert, update on core.inboxes to saferoute_api, saferoute_tasks;
grant select, insert on core.inbox_entries to saferoute_api;
grant select, insert on core.inbox_entries to saferoute_tasks;
grant select on core.inboxes, core.inbox_entries to saferoute_live;

insert into core.user_data (relation, user_column, erase_order, erase_with, description, secrets) values
(
    'core.inbox_entries', 'user_id', 61, 'erase_inbox_entries',
    'What you were told in the app of alerts, yours and those of people who named you as a contact.', '{}'
),
('core.inboxes', 'user_id', 62, null, 'How many such messages there were.', '{}')
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description,
    secrets = excluded.secrets;
