-- A repartition replaces some leaf partitions of a time partition (period) with new ones that hold the same rows, while
-- reads and writes continue.
create table if not exists core.repartitions (
    repartition_id bigint generated always as identity primary key,
    parent regclass not null references core.partition_sets on delete cascade,
    period regclass not null,
    lower_bound timestamptz not null,
    old_leaves regclass[] not null,
    prefixes text[] not null,
    has_default boolean not null,
    state text not null default 'copying' check (state in ('copying', 'done', 'abandoned')),
    row_count bigint not null default 0,
    began_at timestamptz not null default clock_timestamp(),
    ended_at timestamptz
);
comment on table core.repartitions is 'Repartitions: operations that split or merge leaf partitions, or move rows out of a default partition. Until a repartition is done, its only change to the partitioned table is the triggers that log changed rows.';
comment on column core.repartitions.lower_bound is 'Start of the period, UTC.';
comment on column core.repartitions.old_leaves is 'The leaf partitions that are being replaced. They are dropped when the repartition is done.';
comment on column core.repartitions.prefixes is 'The geohash prefixes of the new leaf partitions.';
comment on column core.repartitions.has_default is 'Whether the default partition is being replaced too.';
comment on column core.repartitions.state is 'One of "copying" (in progress), "done" (the new leaf partitions are attached) or "abandoned" (undone). If the process is killed, the state stays "copying" until the next command abandons the repartition.';
comment on column core.repartitions.row_count is 'The number of rows in the initial copy, without later changes.';
create index if not exists repartitions_period on core.repartitions (parent, lower_bound);
create unique index if not exists repartitions_at_work on core.repartitions (period) where state = 'copying';
