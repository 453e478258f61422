-- Only the primary's host can read the backup repository, so `saferoute backup` records readings for everybody else.
create table if not exists core.last_backup (
    is_only_row boolean primary key default true check (is_only_row),
    ended_at timestamptz,
    timeline integer,
    failure text,
    examined_at timestamptz,
    read_at timestamptz,
    faults jsonb not null default '{}',
    full_ended_at timestamptz,
    verified_at timestamptz,
    verification_failure text,
    verification_failing_since timestamptz,
    verification_failed_at timestamptz,
    place text,
    free_bytes bigint,
    full_bytes bigint,
    waiting_wal_files integer,
    mirrored_at timestamptz
);
comment on table core.last_backup is 'The readings that ops.backup_findings judges, in one row.';
comment on column core.last_backup.ended_at is 'When the newest backup ended; null if none is recorded.';
comment on column core.last_backup.timeline is 'The WAL timeline on which it was made.';
comment on column core.last_backup.failure is 'Why a later attempt to back up has failed; null if none has.';
comment on column core.last_backup.examined_at is 'When `saferoute backup --due` last ran; null if it never did.';
comment on column core.last_backup.read_at is 'When any command last read the repository.';
comment on column core.last_backup.faults is 'What is wrong in the repository: each kind of fault, with a detail.';
comment on column core.last_backup.full_ended_at is 'When the newest usable full backup ended.';
comment on column core.last_backup.verified_at is 'When all files were last verified, or else the first backup ended.';
comment on column core.last_backup.verification_failure is 'Why the last verification broke off; null if it did not.';
comment on column core.last_backup.verification_failing_since is 'When the first of these failures in a row happened.';
comment on column core.last_backup.verification_failed_at is 'When the last of them happened.';
comment on column core.last_backup.place is 'The repository''s name in messages.';
comment on column core.last_backup.free_bytes is 'The free space on its disk; null if that cannot be measured.';
comment on column core.last_backup.full_bytes is 'The estimated size of the next full backup.';
comment on column core.last_backup.waiting_wal_files is 'How many WAL files wait to be archived.';
comment on column core.last_backup.mirrored_at is
'When the repository was last copied to another machine: -infinity if not yet, and null if no copy is set up.';
insert into core.last_backup default values on conflict do nothing;
