-- Each alert has its own copy of the walker's contacts. A trigger keeps the copy up to date, unless the alert holds its
-- contacts (core.hold_contacts), so that an attacker with her phone cannot silence it by changing them.
create table if not exists core.alert_recipients (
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
    answered_news integer not null default 0,
    acknowledged_at timestamptz,
    primary key (alert_id, contact_id)
);
comment on table core.alert_recipients is 'The contacts of an alert, and their answers. Those who have accepted get its messages. The rows are removed an hour after the alert has ended, once its messages are sent.';
comment on column core.alert_recipients.alert_id is 'The alert that uses this copy.';
comment on column core.alert_recipients.contact_id is 'As in core.contacts.';
comment on column core.alert_recipients.user_id is 'As in core.contacts.';
comment on column core.alert_recipients.name is 'As in core.contacts.';
comment on column core.alert_recipients.from_name is 'As in core.contacts.';
comment on column core.alert_recipients.channel is 'As in core.contacts.';
comment on column core.alert_recipients.address is 'As in core.contacts.';
comment on column core.alert_recipients.language is 'As in core.contacts.';
comment on column core.alert_recipients.priority is 'As in core.contacts.';
comment on column core.alert_recipients.contact_user_id is 'As in core.contacts.';
comment on column core.alert_recipients.state is 'The state of the contact''s consent, as in core.contacts. It is kept up to date even if the alert holds its contacts, because a withdrawal of consent must always take effect.';
comment on column core.alert_recipients.link_digests is 'Digests of the contact''s invitation links, with which they can still withdraw their consent. It is empty unless the alert holds its contacts.';
comment on column core.alert_recipients.answered_news is
'The count of bad news that they have answered on the page or in the app. Whoever answers a call still needs the link.';
comment on column core.alert_recipients.acknowledged_at is
'When they last offered help; null if they have not since the escalation last began.';
create index if not exists alert_recipients_user on core.alert_recipients (user_id);
create index if not exists alert_recipients_address on core.alert_recipients (address);
grant select, insert, update, delete on core.alert_recipients to saferoute_api;
grant select, insert, update (state, answered_news, acknowledged_at), delete on core.alert_recipients
to saferoute_tasks;

-- core.has_consent reads these columns for the live gateway.
grant select (alert_id, contact_id, address, state, contact_user_id) on core.alert_recipients to saferoute_live;
grant select (contact_id, address) on core.contacts to saferoute_live;
grant select (ended_at, provisional_until, holds_contacts) on core.alerts to saferoute_live;

insert into core.user_data (relation, user_column, erase_order, erase_with, description, secrets, shown_as) values
(
    'core.alert_recipients', 'user_id', 38, null, 'Copies of your contacts for open alerts. They are not exported.',
    '{link_digests}', 'shown_alert_recipients'
)
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description,
    secrets = excluded.secrets,
    shown_as = excluded.shown_as;
