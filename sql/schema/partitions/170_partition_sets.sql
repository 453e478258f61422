create table if not exists core.partition_sets (
    parent regclass primary key,
    control text not null,
    unit text not null check (unit in ('day', 'month')),
    keep_behind integer not null check (keep_behind >= 0),
    logical_key text[]
);
comment on table core.partition_sets is 'The tables that are partitioned by time and then by place. Such a table is called a partition set. pg_partman''s premake and retention settings for each are stored only in partman.part_config.';
comment on column core.partition_sets.control is 'The time column by which the table is partitioned. Each time partition is in turn partitioned by the geohash column "cell".';
comment on column core.partition_sets.unit is 'The length of each time partition (period): a UTC day or a UTC month.';
comment on column core.partition_sets.keep_behind is 'How many time partitions before the current one core.ensure_partitions creates, for data that arrives late. It must be at least part_config.premake. Otherwise pg_partman would create the remaining past partitions itself when the table is registered with it.';
comment on column core.partition_sets.logical_key is 'Columns whose combined values must be unique; null if the primary key is enough. PostgreSQL cannot enforce this, because a unique index would have to include the partition keys. `saferoute partitions tool check_unique_constraint` checks it instead.';

insert into core.partition_sets (parent, control, unit, keep_behind, logical_key) values
('core.journey_points', 'recorded_at', 'day', 29, null),
('core.crime_data', 'occurred_at', 'month', 2, '{source,source_id}')
on conflict (parent) do nothing;
-- Analyse the table now, because autovacuum never analyses so small a table. Without statistics the planner assumes
-- that it has 800 rows, and then spends 8 s on JIT compilation of queries on the views that read it.
analyze core.partition_sets;
