-- migration: pre
-- A layer remembers how its file is read, and a closure may apply only in some hours of each day.
alter table if exists core.local_layers add column if not exists options jsonb not null default '{}';

alter table if exists core.local_features add column if not exists closed_hours text;
