-- migration: pre
-- An existing installation has made no choice about retention, so it deletes nothing new until its operator does.
-- The row is inserted here, before sql/ would insert the choice of a new installation.

create table if not exists core.retention_choice (
    is_only_row boolean primary key default true check (is_only_row),
    archive_days integer check (archive_days between 0 and 36500)
);
insert into core.retention_choice (archive_days) values (null) on conflict do nothing;

-- Stored responses name their walk or place, so that they can be deleted with it.
alter table if exists core.idempotency_keys add column if not exists subject_id uuid;
