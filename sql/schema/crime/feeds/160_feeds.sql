create table if not exists core.feeds (
    city_id integer not null references core.cities on delete cascade,
    content text not null check (content in ('crimes', 'map')),
    url text not null,
    source text,
    mapping text,
    row_filter text,
    time_zone text,
    credit text,
    licence text,
    bounds float8[] check (cardinality(bounds) = 4),
    version text,
    digest text,
    size bigint not null,
    checked_at timestamptz not null default now(),
    grown_at timestamptz not null default now(),
    error text,
    notice text,
    primary key (city_id, content, url),
    check ((content = 'map') = (bounds is not null))
);
comment on table core.feeds is 'The web addresses from which the workers refresh the crimes and maps of cities.';
comment on column core.feeds.source is 'The publisher under whose name the crimes are stored.';
comment on column core.feeds.mapping is 'The columns, written as for --map; null for a known format.';
comment on column core.feeds.row_filter is 'A condition on the rows, in the portal''s query language.';
comment on column core.feeds.time_zone is 'The zone of the crimes'' times, as for --time-zone.';
comment on column core.feeds.bounds is 'West, south, east and north of the part that is cut out of a map, in degrees.';
comment on column core.feeds.version is 'The publisher''s mark of the last good download, such as an ETag. While it stays the same, nothing is downloaded.';
comment on column core.feeds.digest is 'The checksum of the last good download. While it stays the same, nothing is imported.';
comment on column core.feeds.size is 'The size of the last good download: rows for a portal, and bytes for files and maps.';
comment on column core.feeds.checked_at is 'When the last refresh ended, whether or not it succeeded.';
comment on column core.feeds.grown_at is 'When a refresh last brought new crimes or a new map.';
comment on column core.feeds.error is 'Why the last refresh failed; null if it succeeded.';
comment on column core.feeds.notice is 'The text that the publisher requires wherever its data are shown.';
grant select (content, source, credit, licence, notice) on core.feeds to saferoute_api;
