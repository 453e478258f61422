-- migration: pre
-- A watch whose check fails is marked, so that the other watches are checked first.

alter table if exists core.watches add column if not exists failed_at timestamptz;
