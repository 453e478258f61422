-- migration: post
-- core.sender_schedules has replaced these columns.
-- squawk-ignore-file ban-drop-column
alter table core.senders drop column if exists free_at, drop column if exists next_code_at;
