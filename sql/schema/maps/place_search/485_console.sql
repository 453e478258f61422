create table if not exists core.named_streets (
    city_id integer not null references core.cities on delete cascade,
    name text not null,
    number integer not null,
    words tsvector not null,
    place geometry (point, 4326) not null,
    bounds geometry (polygon, 4326) not null,
    length_m float8 not null,
    primary key (city_id, name, number)
);
comment on table core.named_streets is 'The index of streets by name, for searches. core.name_streets builds it from core.road_edges when a city is imported.';
comment on column core.named_streets.number is 'A number that distinguishes streets with the same name that are more than 300 m apart.';
comment on column core.named_streets.words is 'The words of the name, normalised for searching by core.plain_words.';
comment on column core.named_streets.place is 'A point on the street, near its middle.';
create index if not exists named_streets_words on core.named_streets using gin (words);
create index if not exists named_streets_place on core.named_streets using gist ((place::geography));
create index if not exists named_streets_length on core.named_streets (length_m);
grant select on core.named_streets to saferoute_api;

grant usage on schema api to web_operator;
-- The operators' console gets its data from functions in schema ops, whose owner can read everything. These functions
-- therefore call core.require_operator to reject other callers.
grant usage on schema ops to saferoute_api;

insert into core.error_codes (code, http_status, message, hint) values
('SR163', 404, 'There is no such reported incident, or it was withdrawn.', 'Call `incidents_to_moderate` to list the pending reports.')
on conflict (code) do update set
    http_status = excluded.http_status, message = excluded.message, hint = excluded.hint;
