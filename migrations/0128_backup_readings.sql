-- migration: pre
-- The database now judges the backups, so it gets readings instead of a verdict.
alter table if exists core.last_backup
add column if not exists read_at timestamptz,
add column if not exists faults jsonb not null default '{}',
add column if not exists full_ended_at timestamptz,
add column if not exists verified_at timestamptz,
add column if not exists verification_failure text,
add column if not exists verification_failing_since timestamptz,
add column if not exists verification_failed_at timestamptz,
add column if not exists place text,
add column if not exists free_bytes bigint,
add column if not exists full_bytes bigint,
add column if not exists waiting_wal_files integer,
add column if not exists mirrored_at timestamptz;
