-- The API cannot read the backup repository, so `saferoute backup` leaves a note for the operator's page.
create table if not exists core.last_backup (
    is_only_row boolean primary key default true check (is_only_row),
    ended_at timestamptz
);
comment on table core.last_backup is 'The newest backup that `saferoute backup` has made, in one row.';
comment on column core.last_backup.ended_at is 'When it ended; null if none is recorded.';
insert into core.last_backup default values on conflict do nothing;
