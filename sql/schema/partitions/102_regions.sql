create table if not exists core.regions (
    prefix text collate "C" primary key check (prefix ~ '^[0-9b-hjkmnp-z]{1,5}$'),
    label text not null,
    created_at timestamptz not null default now()
);
comment on table core.regions is 'The regions by which each time partition is subdivided. A region is a geohash prefix whose rows get their own leaf partition. No region contains another.';
comment on column core.regions.label is 'The name of the city for which the region was created.';
grant select on core.regions to saferoute_api;
