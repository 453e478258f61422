-- A layer keeps its own geometry and no id of an edge, because each import of a map assigns new ones.
-- core.apply_layers derives what the layers mean for the edges.
create table if not exists core.local_layers (
    layer_id integer generated always as identity primary key,
    city_id integer not null references core.cities on delete cascade,
    name text not null check (name <> ''),
    kind text not null check (kind in ('closures', 'lamps', 'help')),
    changed_at timestamptz not null default now(),
    options jsonb not null default '{}',
    unique (city_id, name)
);
comment on table core.local_layers is 'The sets of closures, lamps and help points that an operator has added to a '
'city''s map. Change them with ops.replace_layer and ops.remove_layer.';
comment on column core.local_layers.name is 'The layer "operator" has the closures of api.close_way.';
comment on column core.local_layers.options is 'The options of `saferoute import layer` with which the last file was '
'read. They apply to the next file too.';
grant select on core.local_layers to saferoute_api;

create table if not exists core.local_features (
    feature_id bigint generated always as identity primary key,
    layer_id integer not null references core.local_layers on delete cascade,
    name text,
    geom geometry (geometry, 4326) not null,
    level smallint check (level between -1 and 1),
    starts_at timestamptz,
    ends_at timestamptz,
    opening_hours text,
    open_minutes int4multirange[],
    unknown_minutes int4multirange[],
    first_week date,
    week_schedules smallint[],
    is_matched boolean not null default true,
    closed_hours text,
    check (starts_at < ends_at)
);
comment on table core.local_features is 'The closures, lamps and help points of core.local_layers.';
comment on column core.local_features.geom is 'A point. A closure may also consist of lines or areas.';
comment on column core.local_features.level is 'The core.road_edges.level of the ways that are meant. If it is null, '
'a closure applies on every level, and a lamp on and above the ground.';
comment on column core.local_features.starts_at is 'When a closure begins; null if it has always applied.';
comment on column core.local_features.ends_at is 'When a closure ends; null if it lasts until it is removed.';
comment on column core.local_features.opening_hours is 'The hours of a help point, as they were written.';
comment on column core.local_features.open_minutes is 'As in core.places.';
comment on column core.local_features.unknown_minutes is 'As in core.places.';
comment on column core.local_features.first_week is 'As in core.places.';
comment on column core.local_features.week_schedules is 'As in core.places.';
comment on column core.local_features.is_matched is 'False if the present map has no way at the feature, which then '
'has no effect.';
comment on column core.local_features.closed_hours is 'The hours in which a closure applies between its start and its '
'end, as core.weekly_hours reads them; null if it applies day and night.';
create index if not exists local_features_layer on core.local_features (layer_id);
grant select on core.local_features to saferoute_api;

create table if not exists core.lamp_lit_edges (
    edge_id bigint primary key,
    city_id integer not null,
    is_lit boolean,
    isolation real not null,
    isolation_reason text
);
comment on table core.lamp_lit_edges is 'The edges that are lit only by a layer of lamps. Each row keeps the map''s '
'own values of core.road_edges, which return when the lamps are removed. A trigger deletes the rows of deleted edges.';
create index if not exists lamp_lit_edges_city on core.lamp_lit_edges (city_id);

insert into core.error_codes (code, http_status, message, hint) values
('SR165', 422, 'There is no way to close within 20 m of the position.', 'Move it onto the way, and check `level`.'),
('SR166', 404, 'There is no such closure.', 'It may have been removed, or it may come from a file and not from close_way.')
on conflict (code) do update set
    http_status = excluded.http_status, message = excluded.message, hint = excluded.hint;
