-- migration: pre
alter table if exists core.manual_changes add column if not exists has_keys boolean not null default false;
