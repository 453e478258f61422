-- migration: pre
-- The plan of a restore tells a migration's changes from manual ones.

alter table if exists core.manual_changes add column if not exists is_migration boolean not null default false;
