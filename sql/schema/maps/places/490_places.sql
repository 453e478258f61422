-- These tables have no foreign keys, because only imports write them and checking a million keys would take longer than
-- loading the rows. A trigger on core.cities removes a city's rows.
create table if not exists core.places (
    city_id integer not null,
    kind text not null,
    name text,
    other_names text[] not null default '{}',
    street text,
    house_number text,
    geom geometry (point, 4326) not null,
    help_kind text,
    opening_hours text,
    open_minutes int4multirange[],
    unknown_minutes int4multirange[],
    first_week date,
    week_schedules smallint[]
);
comment on table core.places is 'Stations, shops, parks, neighbourhoods and other places from the map.';
comment on column core.places.kind is 'The value of the main OSM tag, such as pharmacy or station.';
comment on column core.places.other_names is 'Names in other languages, former names, short names and the brand.';
comment on column core.places.help_kind is 'police, hospital, pharmacy, station, shop, bar, restaurant or hotel if a walker can find staff there, and help_point for a help point of core.local_features; otherwise null.';
comment on column core.places.opening_hours is 'The OSM tag as it was written.';
comment on column core.places.open_minutes is 'The place''s different weekly schedules, each as ranges of minutes since Monday 00:00 local time; null if the hours are unknown.';
comment on column core.places.unknown_minutes is 'For each weekly schedule, the minutes for which the tag is not clear. The place is never reported as open during them, even if open_minutes contains them.';
comment on column core.places.first_week is 'The Monday on which week_schedules begins; null if every week has the same schedule.';
comment on column core.places.week_schedules is 'For each week from first_week on, the index of its schedule in open_minutes and unknown_minutes. The hours of other weeks are unknown.';
create index if not exists places_city on core.places (city_id);
create index if not exists places_help on core.places using gist (geom) where help_kind is not null;
create index if not exists places_settlements on core.places using gist (geom)
where kind in ('town', 'village', 'hamlet', 'suburb', 'quarter', 'neighbourhood');
grant select on core.places to saferoute_api, saferoute_tasks;

create table if not exists core.addresses (
    city_id integer not null,
    street text collate "C" not null,
    number integer not null,
    house_number text not null,
    geom geometry (point, 4326) not null,
    postcode text
);
comment on table core.addresses is 'House numbers from the map. A search finds the street first, and then the number here.';
comment on column core.addresses.number is 'The numeric part of the house number. A range such as 1-5 has a row for each of 1, 3 and 5.';
comment on column core.addresses.house_number is 'The house number as written on the map, such as 14 B.';
comment on column core.addresses.postcode is 'The postcode in the form of core.plain_postcode; null if the map has none.';
create index if not exists addresses_postcode on core.addresses (postcode, number) where postcode is not null;
create index if not exists addresses_street on core.addresses (city_id, street, number);
grant select on core.addresses to saferoute_api;

create table if not exists core.postcodes (
    city_id integer not null,
    code text not null,
    name text not null,
    geom geometry (point, 4326) not null,
    bounds geometry not null,
    primary key (code, city_id)
);
comment on table core.postcodes is 'The postcodes of the map''s addresses. The first part of a code such as ZZ8 7XY also has a row.';
comment on column core.postcodes.code is 'The postcode in the form of core.plain_postcode.';
comment on column core.postcodes.geom is 'The median position of its addresses, which a mistyped one does not move.';
comment on column core.postcodes.bounds is 'The bounding box of its addresses, EPSG:4326.';
grant select on core.postcodes to saferoute_api;

create table if not exists core.other_street_names (
    city_id integer not null,
    name text not null,
    other_name text not null
);
comment on table core.other_street_names is 'Names of streets in other languages, and their former names.';
create index if not exists other_street_names_city on core.other_street_names (city_id);

create table if not exists core.boundaries (
    city_id integer not null,
    admin_level smallint not null,
    town text,
    geom geometry (geometry, 4326) not null
);
comment on table core.boundaries is 'The areas of municipalities and larger administrative units whose whole outline is in the map, clipped to the city''s surroundings.';
comment on column core.boundaries.admin_level is 'The OSM tag admin_level, 4 to 8. A higher level is a smaller unit.';
comment on column core.boundaries.town is 'The name of the area if it contains a town or village of that name; otherwise null.';
create index if not exists boundaries_geom on core.boundaries using gist (geom);
grant select on core.boundaries to saferoute_api, saferoute_tasks;

create table if not exists core.map_features (
    city_id integer not null,
    layer text not null,
    kind text not null,
    name text,
    min_zoom smallint not null,
    geom geometry (geometry, 3857) not null
);
comment on table core.map_features is 'The features that the base map draws. Large areas are cut into pieces, so that a tile reads only the pieces that it shows.';
comment on column core.map_features.layer is 'The feature''s layer within the base tiles.';
comment on column core.map_features.min_zoom is 'The lowest zoom at which the feature is drawn.';
create index if not exists map_features_city on core.map_features (city_id);
-- Index large and small features separately, so that a tile that shows a whole city does not read its buildings.
create index if not exists map_features_large on core.map_features using gist (geom) where min_zoom < 14;
create index if not exists map_features_small on core.map_features using gist (geom) where min_zoom >= 14;
grant select on core.map_features to saferoute_api, saferoute_tasks;

create table if not exists core.search_entries (
    entry_id bigint generated always as identity,
    city_id integer not null,
    street_number integer,
    lon float8 not null,
    lat float8 not null,
    importance real not null,
    weight real not null,
    kind text not null,
    name text not null,
    street_address text,
    plain_name text not null,
    words tsvector not null,
    context tsvector not null
);
comment on table core.search_entries is 'The search index: a row for each name of each street and place. core.index_places fills it.';
comment on column core.search_entries.street_number is 'The street''s value of core.named_streets.number; null for places, and for streets that are known only from addresses.';
comment on column core.search_entries.importance is 'How important the street or place is, from 0 to 1. It breaks ties between equally good matches.';
comment on column core.search_entries.weight is 'The total weight of the words in plain_name (see core.word_weight).';
comment on column core.search_entries.name is 'The main name, which is shown even if another name matched.';
comment on column core.search_entries.plain_name is 'The name that this row indexes, normalised for searching by core.plain_words.';
comment on column core.search_entries.words is 'The words of plain_name, plus tags by which a search can filter: # followed by the kind, = followed by the number of words, % followed by the city_id, !major for an important entry, !sample for one entry in 256 (to estimate the number of matches), and the grid cells of core.search_cell.';
comment on column core.search_entries.context is 'The words of the address and the city. They improve the rank but are not indexed.';
create index if not exists search_entries_words on core.search_entries using gin (words);
create index if not exists search_entries_city on core.search_entries (city_id);
grant select on core.search_entries to saferoute_api;

create table if not exists core.search_words (
    word text collate "C" primary key,
    variants text[] collate "C" not null
);
comment on table core.search_words is 'Every word that has been indexed, for completing words and correcting typing errors.';
comment on column core.search_words.variants is 'The word and its forms with one letter deleted (core.word_variants), by which a mistyped word finds it.';
create index if not exists search_words_variants on core.search_words using gin (variants);
grant select on core.search_words to saferoute_api;

create table if not exists core.search_synonyms (
    word text collate "C" primary key,
    spellings text[] not null,
    kinds text[] not null,
    is_filler boolean not null
);
comment on table core.search_synonyms is 'Abbreviations, words for kinds of place, and filler words. The file 983_search_synonyms.sql replaces its rows.';
comment on column core.search_synonyms.spellings is 'The word''s abbreviations and full forms.';
comment on column core.search_synonyms.kinds is 'The kinds of place that a search for the word finds, written as the kind tags in core.search_entries.words.';
comment on column core.search_synonyms.is_filler is 'True for articles and prepositions. A name can match a query even if it lacks these words.';
grant select on core.search_synonyms to saferoute_api;

do $$
begin
    if to_regtype('core.search_term') is null then
        create type core.search_term as (
            word text,
            weight real,
            is_required boolean,
            exact tsquery,
            prefix tsquery,
            prefix_quality real,
            typo tsquery,
            kind tsquery,
            kind_quality real,
            indexed tsquery
        );
    end if;
    if to_regtype('core.found_place') is null then
        create type core.found_place as (
            city_id integer,
            name text,
            kind text,
            lon float8,
            lat float8,
            address text,
            missing_house_number text,
            notice text,
            score float8
        );
    end if;
    if to_regtype('core.map_object') is null then
        create type core.map_object as (
            geom geometry,
            is_area boolean,
            layer text,
            drawn_as text,
            kind text,
            name text,
            other_names text[],
            street text,
            house_number text,
            help_kind text,
            opening_hours text,
            open_minutes text[],
            unknown_minutes text[],
            first_week date,
            week_schedules smallint[],
            postcode text
        );
    end if;
end
$$;
comment on type core.map_object is 'An OSM object in the form in which an import stages it for loading. A row without geom holds the alternative names of a street. A row of the layer "boundaries" has its admin_level in drawn_as, one of "entrances" its rank (or "hall" for the outline of a station building), one of "barriers" its kind, and one of "wheelchair" its access, with the subject in name.';
comment on type core.search_term is 'A word of a search query. It has one tsquery for each way of matching the word (exactly, as a prefix, with a typing error, or as a kind of place), and one for the index lookup.';
comment on type core.found_place is 'A search result with its score, before distance is taken into account.';

insert into core.endpoints (endpoint, class, is_repeatable) values
('help_nearby', 'routes', false)
on conflict (endpoint) do update set class = excluded.class, is_repeatable = excluded.is_repeatable;

do $$
begin
    if to_regtype('core.help_place') is null then
        create type core.help_place as (
            name text, kind text, lon float8, lat float8, street text, house_number text, opening_hours text, open_min integer, metres float8,
            wheelchair text
        );
    end if;
end
$$;
comment on type core.help_place is 'A place where a walker may find help, with its core.open_for, its distance in a straight line and, for a step-free walk, its core.wheelchair_access.';
