-- migration: pre
-- The sweep skips every other check of a watch that is on course, unless an upload objects.

alter table core.watches add column if not exists skipped_look_at timestamptz;
alter table if exists core.live_positions add column if not exists urgent_since timestamptz;
