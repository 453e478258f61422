-- EXPLAIN ANALYZE and the planner's estimates tell analysts about every row of this table, whatever a view filters out.
-- So it must never hold a crime, a position or a time that is not public.
create table if not exists core.published_crimes (
    occurred_at timestamptz not null,
    local_time timestamp not null,
    period_start timestamptz not null,
    month date not null,
    city_id integer not null,
    nth integer not null,
    geom geometry (point, 4326) not null,
    city text not null,
    category text not null,
    time_precision text not null,
    primary key (local_time, city_id, nth)
) with (
    -- EXPLAIN ANALYZE counts the index entries of a withdrawn crime until they are vacuumed.
    autovacuum_vacuum_threshold = 0, autovacuum_vacuum_scale_factor = 0, vacuum_index_cleanup = on
);
comment on table core.published_crimes is 'The crimes that analysts may see, already coarsened. Only core.publish_crimes writes this copy of core.crime_data, and it can rebuild it at any time.';
comment on column core.published_crimes.period_start is 'The start of the partition that holds the original. Never show it: it would narrow down a coarsened time.';
comment on column core.published_crimes.nth is 'Numbers the crimes of one city and local time, in the order of their shown values.';
comment on column core.published_crimes.city is 'The name of the city. It is repeated here so that the planner knows how many crimes each name has.';
create index if not exists published_crimes_geom on core.published_crimes using gist (geom);
create index if not exists published_crimes_metres on core.published_crimes using gist ((geom::geography));
create index if not exists published_crimes_city on core.published_crimes (city, month);
create index if not exists published_crimes_time on core.published_crimes (occurred_at);
-- With the coordinates, analytics.area_counts finds a month of a ward without reading the ward's other months.
create index if not exists published_crimes_month on core.published_crimes (month, st_y(geom), st_x(geom));

create table if not exists core.published_periods (
    lower_bound timestamptz primary key,
    upper_bound timestamptz not null,
    period regclass not null
);
comment on table core.published_periods is 'The partitions of core.crime_data from which core.published_crimes was made. Attaching, detaching or dropping one fires no trigger, so this list is compared with the catalogue.';
