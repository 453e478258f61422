-- The risk of an edge at a given hour is its crime density times a factor for that hour.
-- docs/explanations/risk-model.md has the formula and its sources.
--
-- Older crimes count less by forward decay (core.crime_weight): newer crimes get ever larger weights, and a crime's
-- weight never changes. Stored sums of weights therefore never go stale, and a refresh only adds or subtracts the
-- crimes that changed. The sums are float8, because weights span a huge range: a crime of 1916 weighs 10^-30 times as
-- much as one of 2017.
--
-- All tables are logged, because a standby cannot read unlogged ones.
create table if not exists core.crime_changes (
    change_id bigint generated always as identity primary key,
    sign smallint not null check (sign in (-1, 1)),
    occurred_at timestamptz not null,
    time_precision text not null,
    category text not null,
    geom geometry (point, 4326) not null,
    is_by_people boolean not null default false,
    source text not null default '',
    published_category text not null default ''
);
comment on table core.crime_changes is 'Crimes that were added or removed since the last core.refresh_risk().';
comment on column core.crime_changes.sign is '1 for an added crime, -1 for a removed one. A correction is one row of each.';
comment on column core.crime_changes.source is 'The crime''s source, which selects the rules of core.crime_precision.';
comment on column core.crime_changes.published_category is 'The publisher''s name for the crime, which decides whether its place is public.';
comment on column core.crime_changes.is_by_people is 'Whether a user reported the crime, that is, its source is `people`.';

create table if not exists core.city_risk (
    city_id integer primary key references core.cities on delete cascade,
    map_digest text not null,
    categories jsonb not null,
    oldest_period timestamptz,
    added_weight float8 not null default 0,
    coverage_digest text,
    reference_density float8,
    refreshed_at timestamptz not null default now(),
    absent_periods timestamptz[] not null default '{}',
    last_year tstzrange
);
comment on table core.city_risk is 'The inputs from which each city''s stored sums of crime weights were calculated. A refresh compares them with the current inputs to decide whether the sums must be rebuilt.';
comment on column core.city_risk.categories is 'The severity and street violence flag of each category, as used for the weights.';
comment on column core.city_risk.oldest_period is 'Start of the oldest monthly partition of crimes. A refresh uses it to notice that a partition was dropped, which removes crimes without firing a trigger.';
comment on column core.city_risk.absent_periods is 'The months that were missing from core.crime_data (core.absent_periods) when the sums were calculated. A refresh uses it to notice that a month was retired or restored, neither of which fires a trigger.';
comment on column core.city_risk.last_year is 'The time range that core.recent_crimes covers; null if those crimes have not been counted yet.';
comment on column core.city_risk.added_weight is 'Sum of the absolute values of all crime weights that were added to or subtracted from the city''s sums. The rounding error of the sums grows with this value, so they are accurate only while the remaining weight is not too small a fraction of it (see core.is_city_risk_exact).';
comment on column core.city_risk.reference_density is 'The crime density that means a risk of 1 in an average hour. It is the 95th percentile over the links that have crime data, each link''s density being a weighted mix of all_density and street_density.';

create table if not exists core.neighbourhoods (
    city_id integer not null references core.cities on delete cascade,
    neighbourhood smallint not null check (neighbourhood > 0),
    square bigint not null,
    primary key (city_id, neighbourhood),
    unique (city_id, square)
);
comment on table core.neighbourhoods is 'Squares of 1,500 m that contain streets of a city, numbered from 1. Each has its own hourly risk profile.';
comment on column core.neighbourhoods.square is 'The id that core.grid_cell gives the 1,500 m square, in the UTM zone of the city.';

create table if not exists core.cell_edges (
    city_id integer not null,
    cell bigint not null,
    edge_ids bigint[] not null,
    shares float8[] not null,
    primary key (city_id, cell)
);
comment on table core.cell_edges is 'Streets near each 50 m cell. core.sample_edges deletes the rows of removed cities.';
comment on column core.cell_edges.cell is 'The id that core.grid_cell gives the 50 m cell, in the UTM zone of the city.';
comment on column core.cell_edges.shares is 'For each edge in edge_ids, the fraction of the edge that lies in this cell, measured by points sampled along it. An edge''s fractions sum to 1 over all cells.';

create table if not exists core.edge_risk (
    edge_id bigint primary key,
    city_id integer not null,
    neighbourhood smallint not null,
    is_covered boolean not null default false,
    all_density float8 not null default 0,
    street_density float8 not null default 0,
    people_all_density float8 not null default 0,
    people_street_density float8 not null default 0
) with (fillfactor = 80);
comment on table core.edge_risk is 'Crime density of each street. core.sample_edges creates the rows.';
comment on column core.edge_risk.is_covered is 'Whether some source covers the midpoint of the edge. If not, its risk is unknown.';
comment on column core.edge_risk.all_density is 'Kernel density of all police-reported crimes along the edge, as crime weight per 50 m cell. A crime''s weight reflects its severity and how recent it is (core.crime_weight).';
comment on column core.edge_risk.street_density is 'Like all_density, but for street violence only.';
comment on column core.edge_risk.people_all_density is 'Like all_density, but for incidents reported by users. This is the full value; core.publish_risk limits how much of it reaches route searches.';
comment on column core.edge_risk.people_street_density is 'Like people_all_density, but for street violence only.';
create index if not exists edge_risk_city on core.edge_risk (city_id);
create index if not exists edge_risk_uncovered on core.edge_risk (city_id) where not is_covered;

-- One day's crimes reach a quarter of a large city's streets, but change the risk of most by a few thousandths. Such
-- changes add up here, where one narrow row stands for all the streets of a cell.
create table if not exists core.deferred_densities (
    city_id integer not null references core.cities on delete cascade,
    cell bigint not null,
    all_density float8 not null,
    street_density float8 not null,
    primary key (city_id, cell)
) with (fillfactor = 70);
comment on table core.deferred_densities is 'Changes of crime density that are still too small to be written to the streets. core.add_crimes moves a cell''s sum to core.edge_risk once it exceeds core.risk_tolerance().';
comment on column core.deferred_densities.cell is 'The 50 m cell, as in core.cell_edges.';

-- Route queries count the crimes near a route in this table instead of in core.crime_data. There, planning the query
-- and opening twelve months of partitions took longer than the counting itself.
create table if not exists core.recent_crimes (
    city_id integer not null,
    band integer not null,
    x_m float8 not null,
    y_m float8 not null,
    category text collate "C" not null,
    is_by_people boolean not null,
    crimes integer not null,
    primary key (city_id, band, x_m, y_m, category, is_by_people) include (crimes)
);
comment on table core.recent_crimes is 'The number of crimes at each place and in each category during the last year of a city''s data, as of the last core.refresh_risk(). Places are coarsened for display by core.shown_crime, and crimes that must stay hidden are left out.';
comment on column core.recent_crimes.band is 'floor(y_m / core.band_metres()). It identifies a west-to-east strip, within which the index searches by x_m.';
comment on column core.recent_crimes.x_m is 'Easting in the UTM zone of the city, metres.';
comment on column core.recent_crimes.y_m is 'Northing in the UTM zone of the city, metres.';
create index if not exists recent_crimes_emptied on core.recent_crimes (city_id) where crimes = 0;
grant select on core.recent_crimes to saferoute_api;

create table if not exists core.hour_weights (
    city_id integer not null references core.cities on delete cascade,
    is_street_violence boolean not null,
    week_hour smallint not null check (week_hour between 0 and 48),
    crimes bigint not null,
    weight float8 not null,
    squared_weight float8 not null,
    primary key (city_id, is_street_violence, week_hour)
);
comment on table core.hour_weights is 'Sums of a city''s crime weights by hour, separately for street violence and for other crime.';
comment on column core.hour_weights.week_hour is 'The hour of the week as core.week_hour numbers it: 1 to 24 on weekdays, 25 to 48 at weekends. 0 is for crimes of which only the day or month is known, whose weight is spread over all hours.';
comment on column core.hour_weights.squared_weight is 'Sum of the squared weights. weight^2 / squared_weight is the effective number of crimes (Kish''s effective sample size).';

create table if not exists core.part_weights (
    city_id integer not null references core.cities on delete cascade,
    neighbourhood smallint not null,
    week_part smallint not null check (week_part between 0 and 6),
    crimes bigint not null,
    weight float8 not null,
    squared_weight float8 not null,
    added_weight float8 not null,
    primary key (city_id, neighbourhood, week_part)
);
comment on table core.part_weights is 'Sums of the weights of street violence in each neighbourhood, by part of the week: day, evening or night, on weekdays or at weekends.';
comment on column core.part_weights.neighbourhood is 'The number in core.neighbourhoods; 0 for places where the city has no streets.';
comment on column core.part_weights.added_weight is 'Sum of the absolute values of all weights added and subtracted, as in core.city_risk.added_weight.';
comment on column core.part_weights.week_part is 'The value of core.week_part; 0 if only the day or the month is known.';

create table if not exists core.risk_factors (
    city_id integer not null references core.cities on delete cascade,
    week_hour smallint not null check (week_hour between 1 and 48),
    all_factors float8[] not null,
    street_factors float8[] not null,
    mean_risk float8 not null,
    primary key (city_id, week_hour)
);
comment on table core.risk_factors is 'Factors that turn crime density into risk at an hour.';
comment on column core.risk_factors.mean_risk is 'Mean risk per metre at this hour over the links that have crime data. Routing assumes at least this risk for a link that has none.';
grant select on core.risk_factors to saferoute_api;
