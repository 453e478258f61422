-- State that partition maintenance needs in addition to the catalogue. For example, the catalogue forgets the time
-- range of a table once it is detached.
create table if not exists core.known_periods (
    parent regclass not null references core.partition_sets on delete cascade,
    lower_bound timestamptz not null,
    upper_bound timestamptz not null,
    period regclass not null,
    primary key (parent, lower_bound)
);
comment on table core.known_periods is 'The time partitions (periods) whose tables still exist, whether attached or detached, with their time ranges.';
comment on column core.known_periods.lower_bound is 'Start of the period (UTC), as the catalogue had it while the table was attached.';
comment on column core.known_periods.upper_bound is 'End of the period (UTC), exclusive.';

create table if not exists core.partition_archives (
    archive_id bigint generated always as identity primary key,
    parent regclass not null references core.partition_sets on delete restrict,
    lower_bound timestamptz not null,
    upper_bound timestamptz not null,
    file_name text not null unique,
    file_digest text not null,
    file_bytes bigint not null,
    row_count bigint not null,
    leaf_rows jsonb not null,
    archived_at timestamptz not null default now(),
    dropped_at timestamptz,
    restored_at timestamptz,
    restored_as regclass,
    keep_until timestamptz,
    superseded_by bigint references core.partition_archives on delete set null,
    content_digest numeric
);
comment on table core.partition_archives is 'Archive files of time partitions (periods). A period that needs an archive (core.needs_archive) is never dropped before it is recorded here.';
comment on column core.partition_archives.file_name is 'Name of the file in the archive directory. It is a pg_dump -Fc of all leaf partitions of the period.';
comment on column core.partition_archives.file_digest is 'SHA-256 of the file, in lower-case hexadecimal. It is checked before the file is read again.';
comment on column core.partition_archives.leaf_rows is 'Row count of each leaf partition, by table name. The counts were taken from the archive file and verified against the tables.';
comment on column core.partition_archives.dropped_at is 'When the table was dropped; null while it exists.';
comment on column core.partition_archives.restored_at is 'When the rows were last restored; null if they have not been.';
comment on column core.partition_archives.restored_as is 'The standalone table into which the rows were restored; null if they were restored into the partitioned table itself.';
comment on column core.partition_archives.keep_until is 'After a restore, maintenance does not detach and drop the period again before this time, although it is past its retention.';
comment on column core.partition_archives.superseded_by is 'The later archive that replaces this one; null if there is none. The later archive has all of this one''s rows that must be kept, and this one''s file has been deleted.';
comment on column core.partition_archives.content_digest is 'Sum of the checksums from core.leaf_contents at the time of archiving. A table that has changed since is archived again before it is dropped.';
create index if not exists partition_archives_period on core.partition_archives (parent, lower_bound);
create index if not exists partition_archives_superseded on core.partition_archives (superseded_by);

create table if not exists core.maintenance_runs (
    run_id bigint generated always as identity primary key,
    parent regclass not null references core.partition_sets on delete cascade,
    began_at timestamptz not null default clock_timestamp(),
    ended_at timestamptz,
    premade integer,
    retired integer,
    replayed bigint,
    problem text
);
comment on table core.maintenance_runs is 'Runs of `saferoute partitions maintain`.';
comment on column core.maintenance_runs.ended_at is 'When the run ended. It is null while the run is in progress, and stays null if it was killed.';
comment on column core.maintenance_runs.replayed is 'The number of quarantined rows that the run stored. These rows had been quarantined because their time partition was missing.';
comment on column core.maintenance_runs.problem is 'Why the run did not finish maintaining the table; null if it did finish.';
create index if not exists maintenance_runs_parent on core.maintenance_runs (parent, began_at desc);

create table if not exists core.incomplete_crime_months (lower_bound timestamptz primary key);
comment on table core.incomplete_crime_months is 'The months in which crimes may have been lost. ops.lost_crimes counts only these again, because counting all months is slow.';
comment on column core.incomplete_crime_months.lower_bound is 'Start of the month (UTC).';
