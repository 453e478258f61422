create table if not exists core.precision_levels (
    level text primary key,
    coarseness smallint not null unique,
    grid text not null,
    shift_m float8 not null,
    time_unit text
);
comment on table core.precision_levels is 'The levels of core.crime_precision.';
comment on column core.precision_levels.grid is 'The name of the grid to which positions are snapped, as passed to core.coarse_position.';
comment on column core.precision_levels.shift_m is 'The farthest that this grid moves a position, metres.';
comment on column core.precision_levels.time_unit is 'The unit to which times are truncated, in the city''s time zone; null leaves them unchanged.';
insert into core.precision_levels (level, coarseness, grid, shift_m, time_unit) values
('exact', 0, 'exact', 0, null),
('street', 1, 'street', 75, 'day'),
('area', 2, 'area', 750, 'month'),
('hidden', 3, 'exact', 0, null)
on conflict (level) do nothing;

create table if not exists core.crime_precision (
    source text not null check (source <> ''),
    category text not null check (category <> ''),
    level text not null references core.precision_levels on delete restrict,
    is_in_risk boolean not null default false,
    primary key (source, category)
);
comment on table core.crime_precision is 'Rules for how precisely the place and time of crimes are shown. They apply to risk, crimes_near, the incident counts of routes, analyses, map tiles and the analysts'' views. If several rows match a crime, a row that names both its source and its category applies, or else the coarsest row. Unless a row names its category, a crime whose name is not in core.public_crime_names is shown at least as coarsely as "street".';
comment on column core.crime_precision.source is 'The crimes to which the rule applies: those of one source, those of all police forces of one publisher, or * for every source.';
comment on column core.crime_precision.category is 'One of core.crime_categories, or * for every category. A rule for sexual offence also matches human trafficking.';
comment on column core.crime_precision.level is 'One of "exact" (as published), "street" (position on a 100 m grid, time truncated to the day), "area" (1 km grid, truncated to the month) or "hidden". A hidden crime is only counted in the analysts'' k-anonymous views, in groups of at least k crimes.';
comment on column core.crime_precision.is_in_risk is 'Whether the crimes that this rule hides still add to the risk, as they would at the level "street". Risk is public, so it can then give away their day and their square of 100 m.';
grant select on core.precision_levels, core.crime_precision to saferoute_api, saferoute_tasks;

-- Coarsen these categories by default, because an exact place and time could identify the victim. Reinstalling keeps a
-- level that an operator has set.
insert into core.crime_precision (source, category, level) values
('*', 'sexual offence', 'street'),
('*', 'violence or sexual offence', 'street'),
('*', 'kidnapping', 'street')
on conflict (source, category) do nothing;
