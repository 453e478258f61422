-- Only the primary's host can read the backup repository, so `saferoute backup` leaves notes for everybody else.
create table if not exists core.last_backup (
    is_only_row boolean primary key default true check (is_only_row),
    ended_at timestamptz,
    timeline integer,
    failure text,
    examined_at timestamptz,
    state text not null default 'green',
    problems text
);
comment on table core.last_backup is 'The newest backup, and the last examination of the backups, in one row.';
comment on column core.last_backup.ended_at is 'When it ended; null if none is recorded.';
comment on column core.last_backup.timeline is 'The WAL timeline on which it was made.';
comment on column core.last_backup.failure is 'Why a later attempt to back up has failed; null if none has.';
comment on column core.last_backup.examined_at is 'When the backups were last examined; null if they never were.';
comment on column core.last_backup.state is 'What it found: red, yellow or green, as in `saferoute backup health`.';
comment on column core.last_backup.problems is 'The reasons for that state; null if it is green.';
insert into core.last_backup default values on conflict do nothing;
