create table if not exists core.crime_categories (
    category text primary key,
    severity smallint not null check (severity between 1 and 10),
    offence_class text not null check (offence_class in ('violence', 'robbery', 'property', 'vehicle', 'disorder', 'other')),
    is_street_violence boolean not null
);
comment on table core.crime_categories is 'Severity of each category of crime. DBAs may edit it, and changes take effect at the next risk refresh.';
comment on column core.crime_categories.severity is '1 (nuisance) to 10 (homicide).';
comment on column core.crime_categories.is_street_violence is 'Whether this is violence that a pedestrian can meet in the street. It is weighted separately from other crime.';
grant select on core.crime_categories to saferoute_api;

create table if not exists core.crime_data (
    source text not null,
    source_id text not null,
    occurred_at timestamptz not null,
    cell text collate "C" not null,
    time_precision text not null check (time_precision in ('exact', 'day', 'month')),
    category text not null references core.crime_categories on delete restrict,
    published_category text not null,
    geom geometry (point, 4326) not null,
    primary key (cell, occurred_at, source, source_id)
) partition by range (occurred_at);
comment on table core.crime_data is 'Reported crimes, partitioned by month, each month by geohash region.';
comment on column core.crime_data.source is 'Publisher and force, for example data.police.uk/northern-ireland.';
comment on column core.crime_data.source_id is 'The crime''s id within its source, in the form id@month#n. id is the publisher''s id, or a digest of the row''s content if there is none. month is the month of publication, and n counts the occurrences of that id in that month. If the row was rejected and an operator has fixed it, #n is replaced by #fixed and its core.crime_rejects.reject_id.';
comment on column core.crime_data.occurred_at is 'When the crime occurred. If only the day or month is known, this is the start of that day or month in the city''s time zone. If only the police shift is known, it is a time chosen within that shift (see core.has_hour).';
comment on column core.crime_data.cell is 'Geohash of five characters.';
comment on column core.crime_data.published_category is 'The category as the publisher names it, followed by core.private_mark if another column of the row spoke of private life.';
create index if not exists crime_data_geom on core.crime_data using gist (geom);
grant select on core.crime_data to saferoute_api;

create table if not exists core.crime_key (
    source text not null,
    source_id text not null,
    occurred_at timestamptz not null,
    cell text collate "C" not null,
    published_at timestamptz not null,
    primary key (source, source_id)
);
comment on table core.crime_key is 'One row per crime, with the partition keys of its current version in core.crime_data. This table''s primary key keeps crimes unique. core.crime_data cannot do that itself, because a unique index on a partitioned table must include the partition keys.';
comment on column core.crime_key.published_at is 'When the crime was reported, or when it occurred if the publisher gives no report date. An imported file replaces the stored crimes of the months that it covers, and this column determines a crime''s month.';
-- core.shown_crimes looks up users' reports by place and time.
create index if not exists crime_key_reported_in on core.crime_key (cell, published_at) where source = 'people';
-- A small import finds the crimes of its months and of its ids (core.publishers_id) without reading the others.
create index if not exists crime_key_published on core.crime_key (source, published_at);
create index if not exists crime_key_publishers_id on core.crime_key (
    left(source_id, -1 - length(split_part(source_id, '@', -1))), source
);

create table if not exists core.crime_loads (
    load_id bigint generated always as identity primary key,
    source text not null,
    city_id integer not null references core.cities on delete cascade,
    file_name text not null,
    file_digest text not null,
    rows_read bigint not null,
    rows_loaded bigint not null,
    rows_replaced bigint not null,
    rows_unchanged bigint not null,
    rows_removed bigint not null,
    rows_rejected bigint not null,
    loaded_at timestamptz not null default now(),
    publisher text,
    header text[],
    columns jsonb,
    srid integer,
    time_zone text,
    is_day_first boolean,
    options jsonb
);
comment on table core.crime_loads is 'Imports of crime files. Importing the same file again adds no row.';
comment on column core.crime_loads.file_digest is 'SHA-256 of the file.';
comment on column core.crime_loads.publisher is 'The publisher whose file format was used. This column and the following ones record how the file was parsed, so that a rejected row can be parsed again later.';
comment on column core.crime_loads.columns is 'Maps each field that the import needs (id, time, month, day, time_of_day, minute, reported, lon, lat, category, area, force) to the number of the file''s column that holds it, counted from 1.';
comment on column core.crime_loads.srid is 'EPSG code of the file''s coordinates.';
comment on column core.crime_loads.time_zone is 'The time zone assumed for times in the file that have none.';
comment on column core.crime_loads.is_day_first is 'Whether the file''s dates put the day first, so that 3/2/2017 is in February; null if the dates do not show the order and the operator did not specify it.';
comment on column core.crime_loads.options is 'The options that the source''s next file inherits: mapping, is_guessed, time_zone and encoding. A feed records only its encoding. It is null for imports by earlier releases.';
create index if not exists crime_loads_source on core.crime_loads (source, city_id);

create table if not exists core.crime_files (
    city_id integer not null references core.cities on delete cascade,
    file_digest text not null,
    read_at timestamptz not null,
    is_day_first boolean,
    has_hours boolean not null,
    empty_clocks text[] not null,
    notes text[] not null,
    examples jsonb not null default '{}',
    placeholders jsonb,
    time_unit text,
    left_out jsonb not null default '{}',
    primary key (city_id, file_digest)
);
comment on table core.crime_files is 'How each crime file was read, so that a rejected row is read again in the same way. Files imported by earlier releases have no row.';
comment on column core.crime_files.file_digest is 'SHA-256 of the file, as in core.crime_loads.';
comment on column core.crime_files.read_at is 'When the file was last read. Import summaries describe the most recently read file.';
comment on column core.crime_files.is_day_first is 'Whether the file''s dates put the day first, so that 3/2/2017 is in February; null if it has no such dates.';
comment on column core.crime_files.has_hours is 'Whether the file''s time-of-day column holds hours, so that 22 means 22:00 and not 00:22.';
comment on column core.crime_files.empty_clocks is 'The times of day, as written, that the file uses as placeholders when only the date is known (see core.empty_clocks).';
comment on column core.crime_files.notes is 'Notes for the operator on how the file was read.';
comment on column core.crime_files.examples is 'Maps each rejection reason to the line number and value of the first row rejected for it.';
comment on column core.crime_files.placeholders is 'The points whose rows were rejected (see core.crime_piles), as objects with lon, lat and category, and the file''s core.placeholder_marks; null if they were not recorded.';
comment on column core.crime_files.time_unit is '"day" if the file''s hours are too doubtful to use, "month" if its days are too, and otherwise null (see core.judge_crime_times).';
comment on column core.crime_files.left_out is 'The number of rows that were neither loaded nor rejected, by reason: "no crime" or "repeat".';

create table if not exists core.crime_rejects (
    reject_id bigint generated always as identity primary key,
    load_id bigint not null references core.crime_loads on delete cascade,
    line_number bigint not null,
    reason text not null,
    content jsonb not null,
    fixed text[],
    settled_at timestamptz,
    replayed_source text,
    replayed_as text,
    standing text
);
comment on table core.crime_rejects is 'Rows of crime files that could not be loaded, with the reason. A row is kept even after it has been replayed (loaded on a later attempt) or discarded, so that it is not recorded as rejected again when a later file contains it.';
comment on column core.crime_rejects.content is 'The row as it was read. It maps header names to fields, or is {"fields": [...]} if the number of fields does not match the header.';
comment on column core.crime_rejects.fixed is 'The fields as an operator has corrected them, in header order; null if they have not been corrected.';
comment on column core.crime_rejects.settled_at is 'When the row was replayed (loaded on a later attempt) or discarded; null while it is pending.';
comment on column core.crime_rejects.replayed_source is 'The source of the crime that was created when the row was replayed.';
comment on column core.crime_rejects.replayed_as is 'The source_id of the crime that was created when the row was replayed; null if the row is pending or was discarded. That crime is kept even if a file that still has the faulty row is imported again.';
comment on column core.crime_rejects.standing is '"newest" if the row is the publisher''s last word on its id, "shared" if other rows of its file have that id too, "outdated" if a later file has corrected it, and null if that is not known.';
create index if not exists crime_rejects_load on core.crime_rejects (load_id);

create table if not exists core.crime_coverage (
    coverage_id bigint generated always as identity primary key,
    source text not null,
    city_id integer not null references core.cities on delete cascade,
    area geometry (multipolygon, 4326) not null,
    area_method text not null check (area_method in ('given', 'hull')),
    covered_period tstzmultirange not null,
    crimes_since_area bigint not null default 0,
    unique (source, city_id)
);
comment on table core.crime_coverage is 'The area and period that each source covers. Outside them, risk is unknown, never 0.';
comment on column core.crime_coverage.covered_period is 'The months that the source has published and that have been loaded. Unpublished months are gaps.';
comment on column core.crime_coverage.area_method is 'How the area was determined: given (by the operator) or hull (computed around the reporting areas in the file).';
comment on column core.crime_coverage.crimes_since_area is 'How many crimes small files have added since the area was drawn (see core.keeps_covered_area).';
create index if not exists crime_coverage_area on core.crime_coverage using gist (area);
grant select on core.crime_coverage to saferoute_api;
