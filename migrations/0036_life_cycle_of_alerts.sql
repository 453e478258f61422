-- migration: pre
-- The columns for the life cycles of alerts and watches. Each check allows more than the one it replaces.
alter table core.alerts
add column if not exists headline text,
add column if not exists ended_by_role text,
add column if not exists closed_by uuid[] not null default '{}',
add column if not exists kept_facts jsonb,
add column if not exists shown_holds_contacts boolean not null default false;

alter table core.alert_deliveries add column if not exists shown jsonb;

alter table core.alert_settings
add column if not exists wrong_codes smallint not null default 0,
add column if not exists wrong_code_at timestamptz,
add column if not exists kept_countdown_s smallint,
add column if not exists kept_cancel_digest bytea,
add column if not exists kept_duress_digest bytea,
add column if not exists kept_guesses smallint not null default 0;

alter table core.endpoints
add column if not exists code_arguments text[] not null default '{}',
add column if not exists expired_token_grace interval not null default '0';

alter table core.watches
add column if not exists still_after interval,
add column if not exists still_since timestamptz,
add column if not exists still_at geometry (point, 4326);

-- An older release may not have these two tables yet.
alter table if exists core.taken_replies
add column if not exists answer jsonb,
add column if not exists delivery_ids uuid[],
add column if not exists checksum smallint;

alter table if exists core.trackers add column if not exists removed_digest bytea;

-- squawk-ignore ban-drop-constraint
alter table core.alerts drop constraint if exists alerts_cause_check,
add constraint alerts_cause_check check (
    cause in ('sos', 'overdue', 'check_in', 'silence', 'deviation', 'geofence', 'poor_positions', 'stopped')
) not valid;

-- squawk-ignore ban-drop-constraint
alter table core.alerts drop constraint if exists alerts_state_check,
add constraint alerts_state_check check (
    state in ('countdown', 'active', 'acknowledged', 'resolved', 'cancelled', 'lapsed')
) not valid;

-- squawk-ignore ban-drop-constraint
alter table core.alerts drop constraint if exists alerts_shown_state_check,
add constraint alerts_shown_state_check check (
    shown_state in ('resolved', 'cancelled', 'lapsed')
) not valid;

-- squawk-ignore ban-drop-constraint
alter table core.alerts drop constraint if exists alerts_check,
add constraint alerts_check check (
    (ended_at is not null) = (state in ('resolved', 'cancelled', 'lapsed'))
) not valid;

-- squawk-ignore ban-drop-constraint
alter table core.alert_settings drop constraint if exists alert_settings_check,
add constraint alert_settings_check check (
    code_salt is not null or cancel_code_digest is null
) not valid;

-- squawk-ignore ban-drop-constraint
alter table core.escalation_steps drop constraint if exists escalation_steps_cause_check,
add constraint escalation_steps_cause_check check (
    cause in ('*', 'drill', 'duress', 'sos', 'overdue', 'check_in', 'silence', 'deviation', 'geofence', 'poor_positions', 'stopped')
) not valid;

-- squawk-ignore ban-drop-constraint
alter table core.outbound_messages drop constraint if exists outbound_messages_channel_check,
add constraint outbound_messages_channel_check check (
    channel in ('sms', 'email', 'web_push', 'fcm', 'voice')
) not valid;

-- squawk-ignore ban-drop-constraint
alter table core.message_limits drop constraint if exists message_limits_channel_check,
add constraint message_limits_channel_check check (
    channel in ('sms', 'email', 'voice')
) not valid;

-- squawk-ignore ban-drop-constraint
alter table if exists core.trackers drop constraint if exists trackers_last_result_check,
add constraint trackers_last_result_check check (
    last_result in ('walk', 'no_walk', 'before_walk', 'no_position', 'unreadable', 'alert')
) not valid;
