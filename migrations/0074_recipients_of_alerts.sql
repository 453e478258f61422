-- migration: pre
-- The contacts that an alert held become its recipients, and a lost message can be sent again within its tier.

-- Only SQL functions use these objects, and they are replaced in the same transaction.
-- squawk-ignore-file renaming-table, renaming-object, ban-drop-view, ban-drop-constraint
alter table if exists core.held_contacts rename to alert_recipients;
alter index if exists core.held_contacts_pkey rename to alert_recipients_pkey;
alter index if exists core.held_contacts_user rename to alert_recipients_user;
alter index if exists core.held_contacts_address rename to alert_recipients_address;
drop view if exists core.shown_held_contacts;
alter table if exists core.alert_recipients add column if not exists answered_news integer not null default 0;
alter table if exists core.alert_recipients add column if not exists acknowledged_at timestamptz;

alter table core.alerts add column if not exists notice text;
alter table core.alerts add column if not exists notice_at timestamptz;
alter table core.alert_deliveries add column if not exists first_news integer not null default 1;
alter table core.alert_deliveries
drop constraint if exists alert_deliveries_alert_id_kind_tier_contact_id_channel_addr_key;
alter table core.notification_endpoints add column if not exists takes_data boolean not null default false;
alter table core.site
add column if not exists repeats_after interval[] not null default '{20 minutes,40 minutes,1 hour}';
alter table core.site
add column if not exists repeats_every interval default '2 hours' check (repeats_every between '1 minute' and '1 day');
