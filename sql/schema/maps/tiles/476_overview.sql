create table if not exists core.overview_lines (
    edge_id bigint primary key,
    city_id integer not null,
    highway text not null,
    name text,
    is_lit boolean,
    isolation float8,
    is_sidewalk boolean not null,
    level smallint not null,
    geom geometry (geometry, 3857) not null
);
comment on table core.overview_lines is 'The main roads, merged into stretches of about 200 m, for tiles below zoom 12. Triggers on core.road_edges maintain it as maps are stored and deleted.';
comment on column core.overview_lines.edge_id is 'The longest edge of the stretch, whose risk the whole stretch shows.';
comment on column core.overview_lines.isolation is 'The isolated share in tenths, or null if the stretch is not isolated.';
create index if not exists overview_lines_geom on core.overview_lines using gist (geom);
grant select on core.overview_lines to saferoute_api;
