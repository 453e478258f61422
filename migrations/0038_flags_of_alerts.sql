-- migration: post
-- core.owed_messages and core.alert_settings have replaced these columns.
-- squawk-ignore-file ban-drop-column
alter table core.alerts
drop column if exists next_tier_at,
drop column if exists follow_up,
drop column if exists wrong_codes,
drop column if exists repeats;
