-- These tables have no foreign keys to core.cities. They are not needed, because only imports write here, and an import
-- locks the city's row. They would also be slow: checking them row by row would cost 1.3 s of the 8 s of CPU time that
-- an import of 102,000 edges takes. A trigger on core.cities deletes the streets of a deleted city.
create table if not exists core.road_vertices (
    vertex_id bigint primary key,
    city_id integer not null,
    geom geometry (point, 4326) not null,
    x_m float8 not null,
    y_m float8 not null
);
comment on table core.road_vertices is 'Junctions and ends of streets. Ids are city_id * 10^9 + n.';
comment on column core.road_vertices.x_m is 'Easting in the UTM zone of the city, metres.';
comment on column core.road_vertices.y_m is 'Northing in the UTM zone of the city, metres.';
create index if not exists road_vertices_city on core.road_vertices (city_id);
grant select on core.road_vertices to saferoute_api;

do $$
begin
    if to_regtype('core.road_contact') is null then
        create type core.road_contact as (fraction real, is_before boolean, side real, road text, crossing text);
    end if;
    if to_regtype('core.time_window') is null then
        create type core.time_window as (month integer, minutes int4multirange);
    end if;
end
$$;
comment on type core.time_window is 'When a walk takes place in local time: the month, and the minutes as core.road_closures counts them. Where an argument of this type is null, nothing counts as closed.';
comment on type core.road_contact is 'A point at which an edge meets a main road from one side. An edge that leads across the road has two.';
comment on column core.road_contact.fraction is 'The point''s place on the edge, from 0 at its source to 1 at its target.';
comment on column core.road_contact.is_before is 'Whether this is the part of the edge that lies before the point, seen from the source.';
comment on column core.road_contact.side is 'The bearing in degrees from the road to the side on which that part lies.';
comment on column core.road_contact.road is 'The name or number of the main road.';
comment on column core.road_contact.crossing is '"marked" if there are lights or markings within 30 m, "forbidden" if the point is tagged crossing=no, and otherwise "unmarked".';

create table if not exists core.road_edges (
    edge_id bigint primary key,
    city_id integer not null,
    osm_way_id bigint not null,
    source bigint not null,
    target bigint not null,
    highway text not null,
    name text,
    is_lit boolean,
    walkable_direction smallint not null check (walkable_direction in (-1, 0, 1)),
    length_m float8 not null check (length_m > 0),
    is_connected boolean not null,
    geom geometry (linestring, 4326) not null,
    component integer not null default 1,
    level smallint not null default 0,
    has_sidewalk boolean,
    is_sidewalk boolean not null default false,
    sidewalk_of text,
    isolation real not null default 0,
    isolation_reason text,
    road_contacts core.road_contact[],
    speed_kmh real,
    has_shops boolean not null default false,
    crossing_share real not null default 0,
    privacy text,
    estate integer,
    is_threshold boolean not null default false,
    step_barrier text,
    is_step_free_known boolean,
    has_separate_sidewalk boolean not null default false,
    is_for_customers boolean not null default false,
    conveyance text,
    lift_ends smallint not null default 0,
    floor real,
    lamp_hours text,
    is_roundabout boolean not null default false
);
comment on table core.road_edges is 'Walkable streets, with names and attributes. Ids are city_id * 10^9 + n.';
comment on column core.road_edges.highway is 'The OSM highway tag.';
comment on column core.road_edges.is_lit is 'Whether the way is lit, according to OSM or because lamps line it (see core.match_lamps); null if that is unknown. A sidewalk without its own tag inherits the value of its street.';
comment on column core.road_edges.walkable_direction is '0 for both directions, 1 for source to target only, -1 for target to source only.';
comment on column core.road_edges.length_m is 'Metres along the way, on the WGS 84 spheroid.';
comment on column core.road_edges.is_connected is 'Whether the edge is in the largest connected component of its city''s street graph. Walks start and end in that component.';
comment on column core.road_edges.component is 'The number of the edge''s connected component within its city. Component 1 has the most vertices. 0 means that the edge is outside component 1 and was imported by an earlier release, which did not number the components.';
comment on column core.road_edges.level is '-1 in a tunnel or underground, 1 on a bridge or an upper floor, 0 on the ground.';
comment on column core.road_edges.has_sidewalk is 'Whether the street has a sidewalk, by OSM; null if the map does not say.';
comment on column core.road_edges.is_sidewalk is 'Whether this way is the sidewalk of a street, according to its OSM tags or as detected by core.mark_sidewalks.';
comment on column core.road_edges.sidewalk_of is 'The name of the street that this sidewalk runs along.';
comment on column core.road_edges.isolation is 'The share of the edge''s length that is isolated, 0 to 1. See core.mark_isolation.';
comment on column core.road_edges.isolation_reason is 'The main reason why the edge is isolated; null if no part of it is.';
comment on column core.road_edges.road_contacts is 'Where the edge meets a trunk, primary or secondary road; null if nowhere, or if an earlier release imported it.';
comment on column core.road_edges.speed_kmh is 'The speed limit that the map gives or implies; null if it does not.';
comment on column core.road_edges.has_shops is 'Whether shops, bars or restaurants line the edge. It is set for lit edges only.';
comment on column core.road_edges.crossing_share is 'The number of unmarked crossings of main roads that the edge pays for: usually 0.5 for each side of a road that it meets. See core.find_road_contacts.';
comment on column core.road_edges.privacy is '"way" for a way that is only for residents or customers, "gate" for the half metre at such a gate or door, and otherwise null.';
comment on column core.road_edges.estate is 'A number that connected private ways and gates share with the streets behind them, unique within the city; null for a public way.';
comment on column core.road_edges.is_threshold is 'Whether this is the half metre at which a walk enters an estate that has several ways in. See core.threshold_cost.';
comment on column core.road_edges.step_barrier is 'What stops a wheelchair or pram here: "steps", "escalator", "stile", "ladder", "kerb", "narrow", "unfit" or "difficult"; null if nothing does. A difficult edge is soft or steep, and only costs more. A barrier at a point has an edge of half a metre on each side.';
comment on column core.road_edges.is_step_free_known is 'Whether the map says that the edge suits a wheelchair; null if an earlier release imported it, which set no step_barrier either.';
comment on column core.road_edges.has_separate_sidewalk is 'Whether the street''s only sidewalks are mapped as ways of their own, so that this edge is the carriageway.';
comment on column core.road_edges.is_for_customers is 'Whether the edge lies in an estate that customers or visitors may enter, and is not itself for residents only.';
comment on column core.road_edges.conveyance is '"lift", "escalator" or "moving walkway" for such a way; otherwise null.';
comment on column core.road_edges.lift_ends is 'The ends that are a lift: 0 for neither, 1 for the source, 2 for the target and 3 for both.';
comment on column core.road_edges.floor is 'The OSM level tag, if it is one number.';
comment on column core.road_edges.lamp_hours is 'The hours of the way''s lamps, in the syntax of lit:conditional on a lit way; null unless the map gives some.';
comment on column core.road_edges.is_roundabout is 'Whether the edge is part of the ring of a roundabout.';
create index if not exists road_edges_step_barriers on core.road_edges (city_id) include (edge_id)
where step_barrier is not null;
create index if not exists road_edges_geom on core.road_edges using gist (geom);
create index if not exists road_edges_city on core.road_edges (city_id);
grant select on core.road_edges to saferoute_api;

create table if not exists core.road_junctions (
    vertex_id bigint primary key,
    edge_ids bigint[] not null,
    bearings float8[] not null
);
comment on table core.road_junctions is 'The edges that meet at each vertex, for turn-by-turn guidance. Triggers on core.road_edges maintain it as edges are inserted and deleted. Imports never update the line or the vertices of an edge.';
comment on column core.road_junctions.bearings is 'For each edge in edge_ids, the core.bearing in which it leaves the vertex.';
grant select on core.road_junctions to saferoute_api;

-- core.road_links has one row (a link) for each row of core.road_edges. The table is deliberately narrow, because
-- pgRouting rebuilds its graph from these rows in every call. It has no foreign key to core.road_edges. An import fills
-- it by selecting from that table, and the key's check, which locks each edge, took 30 % of that statement's time.
-- Instead, a trigger on core.road_edges deletes the links of deleted edges.
create table if not exists core.road_links (
    edge_id bigint primary key,
    city_id integer not null,
    source bigint not null,
    target bigint not null,
    walkable_direction smallint not null,
    neighbourhood smallint not null default 1,
    length_m float8 not null,
    all_density float8,
    street_density float8,
    bounds box not null,
    source_at point not null,
    target_at point not null,
    component integer not null default 1,
    night_penalty real not null default 0,
    assumed_all_density float8,
    assumed_street_density float8,
    is_fast boolean,
    base_penalty real not null default 0,
    quiet_penalty real not null default 0,
    crossing_penalty real not null default 0,
    estate integer,
    is_threshold boolean not null default false,
    lamp_hours text,
    unlit_penalty real not null default 0
) with (fillfactor = 80);
comment on table core.road_links is 'The graph that the route search reads: one row for each walkable street in core.road_edges, with its crime densities.';
comment on column core.road_links.neighbourhood is 'The number of the link''s neighbourhood (see core.neighbourhoods). It is the index, from 1, into the arrays of risk factors that core.risk_terms returns.';
comment on column core.road_links.all_density is 'The density of all crimes along the link, weighted by severity and with older crimes counting less; null if no source of crime data covers the link.';
comment on column core.road_links.street_density is 'Like all_density, but for street violence only.';
comment on column core.road_links.bounds is 'Bounding box in metres of the UTM zone of the city.';
comment on column core.road_links.source_at is 'Position of the source vertex, in metres of the city''s UTM zone. The search uses it for a lower bound on the remaining distance.';
comment on column core.road_links.target_at is 'Position of the target vertex, in metres of the city''s UTM zone.';
comment on column core.road_links.component is 'The connected component, as in core.road_edges. No walk leads from one component to another.';
comment on column core.road_links.night_penalty is 'The amount, 0 to 1, that a route search adds to this link''s risk after dark because the link is isolated. It is computed by core.night_penalty.';
comment on column core.road_links.assumed_all_density is 'For a link without crime data, the all_density that routing assumes, taken from nearby links that have data; otherwise null. See core.assume_densities.';
comment on column core.road_links.assumed_street_density is 'Like assumed_all_density, but for street_density.';
comment on column core.road_links.is_fast is 'Whether the link is a fast road without a mapped sidewalk (core.fast_road_penalty); null if an earlier release imported it, which did not judge traffic.';
comment on column core.road_links.base_penalty is 'The amount that a route search adds to this link''s risk at every hour, mostly for traffic. It is computed by core.base_penalty.';
comment on column core.road_links.quiet_penalty is 'The small amount that a route search adds to this link''s risk after dark for a lack of light and shops. It is computed by core.quiet_penalty.';
comment on column core.road_links.crossing_penalty is 'The amount that a route search adds to this link''s risk for unmarked crossings of main roads, if the risk is 0. It is computed by core.crossing_penalty.';
comment on column core.road_links.estate is 'As in core.road_edges.';
comment on column core.road_links.is_threshold is 'As in core.road_edges.';
comment on column core.road_links.lamp_hours is 'As in core.road_edges.';
comment on column core.road_links.unlit_penalty is 'The amount that is added to night_penalty while the link''s lamps are off.';
create index if not exists road_links_bounds on core.road_links using gist (bounds);
-- core.winding_edges reads only the few links that are not straight.
create index if not exists road_links_winding on core.road_links using gist (bounds)
where length_m >= (source_at <-> target_at) + 1;
create index if not exists road_links_city on core.road_links (city_id);
grant select on core.road_links to saferoute_api;

create table if not exists core.road_surroundings (
    surrounding_id bigint generated always as identity primary key,
    city_id integer not null references core.cities on delete cascade,
    kind text not null check (kind in ('woods', 'cemetery', 'park', 'industrial', 'building', 'shop', 'road', 'ferry')),
    name text,
    is_lit boolean,
    geom geometry (geometry, 4326) not null,
    lamp_hours text
);
comment on table core.road_surroundings is 'Map features that are not walkable, but that show how isolated a street is or why no walk exists.';
comment on column core.road_surroundings.kind is 'The kind of feature, which determines its geometry. "woods", "cemetery", "park" and "industrial" are polygons. "building" and "shop" are sets of points. "road" and "ferry" are lines. A "road" is closed to walkers, but may have a sidewalk.';
comment on column core.road_surroundings.name is 'The name of a road or a ferry.';
comment on column core.road_surroundings.is_lit is 'Whether a road has street lighting; null if the map does not say.';
comment on column core.road_surroundings.lamp_hours is 'As in core.road_edges, for a road.';
create index if not exists road_surroundings_city on core.road_surroundings (city_id, kind);
create index if not exists road_surroundings_geom on core.road_surroundings using gist (geom) where kind not in ('building', 'shop');
grant select on core.road_surroundings to saferoute_api;

create table if not exists core.car_park_edges (
    car_park_edge_id bigint generated always as identity primary key,
    city_id integer not null references core.cities on delete cascade,
    edge_id bigint not null,
    outline geometry (geometry, 4326)
);
comment on table core.car_park_edges is 'The edges in parking buildings and underground car parks.';
comment on column core.car_park_edges.outline is 'The car park''s outline; null if the map has none.';
create index if not exists car_park_edges_edge on core.car_park_edges (edge_id);
create index if not exists car_park_edges_city on core.car_park_edges (city_id);

create table if not exists core.road_closures (
    closure_id bigint generated always as identity primary key,
    city_id integer not null references core.cities on delete cascade,
    edge_id bigint,
    vertex_id bigint,
    month smallint not null check (month between 1 and 12),
    closed int4multirange not null,
    feature_id bigint,
    check (num_nonnulls(edge_id, vertex_id) = 1)
);
comment on table core.road_closures is 'The times when ways and gates are closed to walkers, such as parks at night. A way or gate has one row for each calendar month in which it is closed at some time.';
comment on column core.road_closures.edge_id is 'The way that is closed; null for a gate.';
comment on column core.road_closures.vertex_id is 'The gate that is closed, which no walk may pass; null for a way.';
comment on column core.road_closures.closed is 'The closed times, as ranges of minutes since Monday 00:00 in the city''s time zone, 0 to 10,080. Higher values are for certain dates, such as those of works: they count the minutes since 1970-01-01 00:00 on the city''s clocks.';
comment on column core.road_closures.feature_id is 'The closure of core.local_features; null if the map closes the way.';
create index if not exists road_closures_feature on core.road_closures (feature_id) where feature_id is not null;
create index if not exists road_closures_city on core.road_closures (city_id, month);
create index if not exists road_closures_edge on core.road_closures (edge_id, month) where edge_id is not null;
create index if not exists road_closures_vertex on core.road_closures (vertex_id, month) where vertex_id is not null;
grant select on core.road_closures to saferoute_api;
