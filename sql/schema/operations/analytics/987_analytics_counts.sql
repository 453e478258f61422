-- Precomputed data for the analysts' views. docs/explanations/anonymous-figures.md explains why the views cannot single
-- anybody out.
create table if not exists core.analytics_settings (
    is_only_row boolean primary key default true check (is_only_row),
    smallest_group integer not null default 10 check (smallest_group between 5 and 1000),
    counted_until timestamptz not null default '-infinity'
);
comment on table core.analytics_settings is 'The settings for all views of schema analytics, in one row.';
comment on column core.analytics_settings.smallest_group is 'The k of k-anonymity: groups of fewer people are never shown. Do not change it later, because analysts could learn about small groups by comparing figures from before and after the change.';
comment on column core.analytics_settings.counted_until is 'Positions recorded before this time are included in the analysts'' figures. `saferoute refresh-analytics` advances it.';
insert into core.analytics_settings default values on conflict do nothing;

create table if not exists core.city_cells (
    cell text collate "C" primary key,
    city_id integer not null references core.cities on delete cascade,
    streets_m float8 not null,
    known_share real not null,
    risks real[],
    as_of timestamptz not null
);
comment on table core.city_cells is 'Cells that contain streets, each assigned to one city, with their risk, for the analysts'' maps. core.refresh_city_cells builds the rows.';
comment on column core.city_cells.cell is 'Geohash of six characters: 610 m from north to south, and up to 1.2 km from west to east.';
comment on column core.city_cells.city_id is 'The city with the most metres of streets in the cell.';
comment on column core.city_cells.streets_m is 'The total length in metres of the city''s street segments that begin in the cell.';
comment on column core.city_cells.known_share is 'The share of the cell''s street length that police data covers, 0 to 1.';
comment on column core.city_cells.risks is 'The mean risk per metre of the streets that police data covers, for each of the 48 hours of core.week_hour (24 for weekdays, 24 for weekends); null if no street is covered.';
comment on column core.city_cells.as_of is 'When the city''s map or risk had last changed at the time this row was built. The row is rebuilt after any later change.';
create index if not exists city_cells_city on core.city_cells (city_id);

create table if not exists core.cell_densities (
    city_id integer not null references core.cities on delete cascade,
    cell text collate "C" not null,
    neighbourhood smallint not null,
    imported_at timestamptz not null,
    streets_m float8 not null,
    known_m float8 not null,
    all_sum float8 not null,
    street_sum float8 not null,
    primary key (city_id, cell, neighbourhood)
);
comment on table core.cell_densities is 'Sums over the streets of each cell and neighbourhood, from which core.city_cells is built. core.publish_risk keeps them current, so that a few new crimes need no pass over all streets.';
comment on column core.cell_densities.imported_at is 'The core.cities.imported_at of the map that was summed.';
comment on column core.cell_densities.known_m is 'The length in metres of the streets that police data covers.';
comment on column core.cell_densities.all_sum is 'The sum of length times all_density over those streets. street_sum is the same for street_density.';

-- The risk of each street is not stored, because every new crime changes the city's scale and so nearly all values.
create table if not exists core.time_of_day_factors (
    city_id integer not null references core.cities on delete cascade,
    neighbourhood smallint not null,
    all_factors float8[] not null,
    street_factors float8[] not null,
    primary key (city_id, neighbourhood)
);
comment on table core.time_of_day_factors is 'Factors that turn crime density into the risk by day, in the evening and at night, for the analysts'' maps and the tiles of the whole week. They are means of core.risk_factors.';
grant select on core.time_of_day_factors to saferoute_api;

create table if not exists core.counted_people (
    user_id uuid not null,
    period timestamptz not null,
    cell text collate "C" not null,
    week_part smallint not null check (week_part between 0 and 6),
    primary key (user_id, period, cell, week_part)
);
comment on table core.counted_people is 'The groups in which each user is counted for the analysts'' views. A group is either a cell in a month and part of the week, or an hour. The rows let an erasure remove the user from every group. Only the database owner can read them.';
comment on column core.counted_people.user_id is 'The walker.';
comment on column core.counted_people.period is 'The first day of the month, UTC. In a row whose cell is the empty string, it is the start of the hour instead.';
comment on column core.counted_people.cell is 'The place where the user walked in that month, as a geohash of six characters (about a square kilometre). It is the empty string in a row that records only the hour in which they walked.';
comment on column core.counted_people.week_part is 'The part of the week in which the user walked (core.week_part); 0 if cell is the empty string.';
create index if not exists counted_people_period on core.counted_people (period);
alter table core.counted_people enable row level security;
drop policy if exists own_rows on core.counted_people;
create policy own_rows on core.counted_people to saferoute_api
using (user_id = (select core.current_user_id()));

create table if not exists core.people_groups (
    cell text collate "C" not null,
    period timestamptz not null,
    week_part smallint not null,
    people integer not null,
    primary key (cell, period, week_part)
-- Leave free space so that an updated row stays in its page. If it moved to another page and got a new index entry, an
-- analyst might detect that this group has changed.
) with (fillfactor = 70);
comment on table core.people_groups is 'The number of people in each group of core.counted_people, including empty groups. Triggers maintain it. Analysts see the numbers only after core.at_least has rounded them down.';
comment on column core.people_groups.people is 'The exact number, which is never shown.';

create table if not exists core.group_draws (
    is_of_hours boolean not null,
    period timestamptz not null,
    draw uuid not null default gen_random_uuid(),
    primary key (is_of_hours, period)
);
comment on table core.group_draws is 'The random seeds with which published numbers of people are rounded. One seed covers all groups of a month, or all hours of a day. core.redraw_groups replaces the seeds of changed and unchanged groups alike, so that nobody can tell which group has changed.';
comment on column core.group_draws.is_of_hours is 'True if the seed is for the hourly figures of a day, and false if it is for the figures by cell of a month.';

create table if not exists core.counted_leaves (
    leaf oid primary key,
    rows_written bigint not null,
    counted_at timestamptz not null default now()
);
comment on table core.counted_leaves is 'The leaf partitions of core.journey_points whose walkers have been added to core.counted_people. A partition that has received rows since then is counted again.';
comment on column core.counted_leaves.rows_written is 'The total number of rows inserted into the leaf, according to the server''s statistics just before it was counted.';

create table if not exists core.alert_groups (
    month date not null,
    city_id integer not null references core.cities on delete cascade,
    people integer not null,
    told_within_s integer[] not null,
    answered_within_s integer[] not null,
    ended_within_s integer[] not null,
    draw uuid not null default gen_random_uuid(),
    primary key (month, city_id)
);
comment on table core.alert_groups is 'Alert response times by month and city. Every city has a row for every completed month, so that analysts cannot tell from the number of rows read whether it had alerts. core.group_alerts builds the rows.';
comment on column core.alert_groups.people is 'The exact number, which is never shown.';
comment on column core.alert_groups.told_within_s is 'The times in seconds until the first message was sent, for the k alerts around the median, where k is the smallest group size. They are rounded by core.shown_seconds. Analysts are shown one of them, picked at random.';
comment on column core.alert_groups.draw is 'The random seed for rounding, as in core.group_draws.';

create or replace trigger _100_count_added
after insert on core.counted_people
referencing new table as changed
for each statement execute function core.tg_counted_people__count();
create or replace trigger _100_count_removed
after delete on core.counted_people
referencing old table as changed
for each statement execute function core.tg_counted_people__count();
-- Only erasure and expiry update user_id, so this trigger does not slow down other changes to an alert.
create or replace trigger _900_regroup
after update of user_id on core.alerts
for each row when (new.user_id is null) execute function core.tg_alerts__regroup();

insert into core.user_data (relation, user_column, erase_order, erase_with, description) values
(
    'core.counted_people', 'user_id', 15, null,
    'In which anonymous figures you are counted: where, to a square kilometre, you walked in a month, and in which hours.'
)
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description;
