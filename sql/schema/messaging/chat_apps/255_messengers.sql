-- A contact can also get alerts in a messenger, such as ntfy or Telegram. Its deliveries carry the contact's own address,
-- so consent, withdrawal and held contacts work as for SMS. The messenger's address is looked up only for sending.
create table if not exists core.contact_messengers (
    contact_id uuid not null,
    contact_address text not null,
    channel text not null references core.channels,
    user_id uuid not null,
    language text not null,
    secret text not null unique,
    address text,
    added_at timestamptz not null default now(),
    primary key (contact_id, contact_address, channel)
);
comment on table core.contact_messengers is 'The messengers that contacts have connected.';
comment on column core.contact_messengers.contact_id is 'The contact. There is no foreign key, because an open alert may hold a contact who was removed.';
comment on column core.contact_messengers.contact_address is 'The contact''s phone number or e-mail address. If the walker changes it, the messenger belongs to somebody else and is no longer used.';
comment on column core.contact_messengers.channel is 'One of core.channels, whose address is a topic or a chat.';
comment on column core.contact_messengers.user_id is 'The walker.';
comment on column core.contact_messengers.language is 'The language of the messenger''s answers to the contact.';
comment on column core.contact_messengers.secret is 'A token of 256 random bits. It is the topic, or the code with which the contact starts the chat.';
comment on column core.contact_messengers.address is 'The topic or the chat''s id; null until the contact has started the chat.';
comment on column core.contact_messengers.added_at is 'When the contact asked for it.';
create index if not exists contact_messengers_user on core.contact_messengers (user_id);
create index if not exists contact_messengers_address on core.contact_messengers (address);
grant select, insert, delete on core.contact_messengers to saferoute_api;
grant select, update (address), delete on core.contact_messengers to saferoute_tasks;

create or replace view core.shown_contact_messengers as
select m.*
from core.contact_messengers as m
where false;
comment on view core.shown_contact_messengers is 'What a walker''s data export shows of core.contact_messengers. It is always empty, because the rows are her contacts'' own, and a topic lets its reader follow her alerts.';

insert into core.user_data (relation, user_column, erase_order, erase_with, description, secrets, shown_as) values
(
    'core.contact_messengers', 'user_id', 39, null, 'Messengers that your contacts have connected. They are not exported.',
    '{secret,address}', 'shown_contact_messengers'
)
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description,
    secrets = excluded.secrets,
    shown_as = excluded.shown_as;

insert into core.endpoints (endpoint, class, is_repeatable) values ('connect_messenger', 'codes', true)
on conflict (endpoint) do update set class = excluded.class, is_repeatable = excluded.is_repeatable;
