-- migration: pre
-- The safety check shows when each kind of access was last used. Codes can be reset, and contacts confirm once a year.

alter table core.users
add column if not exists phone_used_at timestamptz,
add column if not exists email_used_at timestamptz,
add column if not exists changed_at timestamptz,
add column if not exists earlier_language text,
add column if not exists language_changed_at timestamptz;

alter table core.contacts
add column if not exists ask_again_at timestamptz not null default now() + interval '1 year',
add column if not exists times_asked smallint not null default 0;

-- Older releases get these tables from sql/, complete.
alter table if exists core.notification_endpoints
add column if not exists session_id text,
add column if not exists used_at timestamptz;

alter table if exists core.alert_settings
add column if not exists reset_due_at timestamptz,
add column if not exists is_reset_held boolean not null default false;

alter table if exists core.journey_shares add column if not exists opened_at timestamptz;
alter table if exists core.reports add column if not exists downloaded_at timestamptz;

-- squawk-ignore ban-drop-constraint
alter table core.message_limits drop constraint if exists message_limits_scope_check,
add constraint message_limits_scope_check check (
    scope in ('number', 'prefix', 'country', 'spend', 'invitations', 'warnings', 'arrivals', 'notices', 'recoveries')
) not valid;
