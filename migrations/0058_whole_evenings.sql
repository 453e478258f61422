-- migration: pre
-- Alerts count their bad news, and watches keep the evidence for an arrival.

alter table if exists core.alerts
add column if not exists news integer not null default 1,
add column if not exists call_news integer not null default 1,
add column if not exists concern text,
add column if not exists session_news jsonb;

alter table if exists core.alert_deliveries add column if not exists news integer not null default 1;

alter table if exists core.watches
add column if not exists was_late boolean not null default false,
add column if not exists excused_until timestamptz,
add column if not exists answer_by timestamptz,
add column if not exists heard_elsewhere_at timestamptz,
add column if not exists last_leg real,
add column if not exists stop_m geometry,
add column if not exists stop_since timestamptz,
add column if not exists nearest_m real;

-- squawk-ignore ban-drop-constraint
alter table if exists core.reply_phrases drop constraint if exists reply_phrases_meaning_check,
add constraint reply_phrases_meaning_check check (meaning in ('yes', 'filler', 'help', 'harmless', 'home', 'own_help')) not valid;

-- squawk-ignore ban-drop-constraint
alter table if exists core.trackers drop constraint if exists trackers_last_result_check,
add constraint trackers_last_result_check check (
    last_result in ('walk', 'no_walk', 'before_walk', 'no_position', 'unreadable', 'alert', 'elsewhere')
) not valid;
