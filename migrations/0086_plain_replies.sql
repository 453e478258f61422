-- migration: pre
-- squawk-ignore ban-drop-constraint
alter table if exists core.reply_phrases drop constraint if exists reply_phrases_meaning_check,
add constraint reply_phrases_meaning_check check (meaning in (
    'yes', 'ok', 'coming', 'home', 'arrived', 'safe', 'no', 'missing', 'cannot', 'delay', 'reason', 'detail',
    'met', 'well', 'filler', 'help', 'harmless', 'own_help', 'plea'
)) not valid;

-- sql/ creates both again in this transaction. The table is small, and its keys change with core.reply_key.
-- squawk-ignore require-concurrent-index-deletion
drop index if exists core.reply_phrases_key;
-- squawk-ignore ban-drop-view
drop view if exists core.reply_readings;

alter table core.alert_settings add column if not exists compared_numbers integer not null default 0,
add column if not exists compared_on date;

alter table core.alert_deliveries add column if not exists reason text not null default 'alarm',
add column if not exists turn integer not null default 1;
