create table if not exists core.failing_addresses (
    user_id uuid not null,
    address text not null,
    blocked_by text,
    failed_at timestamptz not null default now(),
    primary key (user_id, address)
);
comment on table core.failing_addresses is
'The phone numbers and mailboxes, of walkers and of their contacts, at which a message has failed for good. A row is '
'removed once the address works again.';
comment on column core.failing_addresses.user_id is 'The walker, who is shown the failure.';
comment on column core.failing_addresses.address is 'Her own address, or a contact''s.';
comment on column core.failing_addresses.blocked_by is
'Our sender, if the walker has blocked it. A contact''s block is in core.contacts.blocked_by.';
comment on column core.failing_addresses.failed_at is 'When the last message failed.';
create index if not exists failing_addresses_address on core.failing_addresses (address);
grant select on core.failing_addresses to saferoute_api;
grant select, insert, update, delete on core.failing_addresses to saferoute_tasks;

insert into core.user_data (relation, user_column, erase_order, erase_with, description, secrets) values
('core.failing_addresses', 'user_id', 44, null, 'Addresses, yours or your contacts'', that we could not reach.', '{}')
on conflict (relation) do update set erase_order = excluded.erase_order, description = excluded.description;
