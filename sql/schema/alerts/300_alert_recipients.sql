-- An attacker with a walker's phone must not be able to silence an alert by changing the contacts. If the walker has
-- set a cancel code and the contacts are changed without it, core.contacts is updated as usual. Open alerts, however,
-- continue to use a copy of the contacts from before the change.
create table if not exists core.held_contacts (
    alert_id uuid not null,
    contact_id uuid not null,
    user_id uuid not null,
    name text not null,
    from_name text not null,
    channel text not null,
    address text not null,
    language text not null,
    priority smallint not null,
    state text not null,
    contact_user_id uuid,
    link_digests bytea[] not null,
    primary key (alert_id, contact_id)
);
comment on table core.held_contacts is 'The contacts of an open alert as they were before they were changed. Only changes made with the cancel code are copied here. The rows are removed an hour after the alert has ended, once its messages are sent.';
comment on column core.held_contacts.alert_id is 'The alert that uses this copy.';
comment on column core.held_contacts.contact_id is 'As in core.contacts.';
comment on column core.held_contacts.user_id is 'As in core.contacts.';
comment on column core.held_contacts.name is 'As in core.contacts.';
comment on column core.held_contacts.from_name is 'As in core.contacts.';
comment on column core.held_contacts.channel is 'As in core.contacts.';
comment on column core.held_contacts.address is 'As in core.contacts.';
comment on column core.held_contacts.language is 'As in core.contacts.';
comment on column core.held_contacts.priority is 'As in core.contacts.';
comment on column core.held_contacts.contact_user_id is 'As in core.contacts.';
comment on column core.held_contacts.state is 'The state of the contact''s consent, as in core.contacts. Unlike the other columns, it is kept up to date, because a withdrawal of consent must always take effect.';
comment on column core.held_contacts.link_digests is 'Digests of the contact''s invitation links, with which they can still withdraw their consent.';
create index if not exists held_contacts_user on core.held_contacts (user_id);
create index if not exists held_contacts_address on core.held_contacts (address);
grant select, insert, update, delete on core.held_contacts to saferoute_api;
grant select, update (state), delete on core.held_contacts to saferoute_tasks;

-- core.has_consent reads these columns for the live gateway.
grant select (alert_id, contact_id, address, state, contact_user_id) on core.held_contacts to saferoute_live;
grant select (contact_id, address) on core.contacts to saferoute_live;
grant select (ended_at, holds_contacts) on core.alerts to saferoute_live;

insert into core.user_data (relation, user_column, erase_order, erase_with, description, secrets, shown_as) values
(
    'core.held_contacts', 'user_id', 43, null, 'Copies of your contacts for open alerts. They are not exported.',
    '{link_digests}', 'shown_held_contacts'
)
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description,
    secrets = excluded.secrets,
    shown_as = excluded.shown_as;
