-- migration: pre
-- A crime file records what its checks have decided, and a feed gets its publisher's notice.

alter table if exists core.crime_files add column if not exists time_unit text;
alter table if exists core.crime_files add column if not exists merges_repeats boolean not null default false;
alter table if exists core.crime_files add column if not exists left_out jsonb not null default '{}';
alter table if exists core.feeds add column if not exists notice text;
