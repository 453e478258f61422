create table if not exists core.tag_limits (
    name text primary key,
    amount float8 not null check (amount >= 0 and amount < 'infinity'),
    description text not null
);
comment on table core.tag_limits is 'The thresholds with which the import of a map judges ways. A DBA may update an amount, and migrations keep it.';
comment on column core.tag_limits.name is 'What is limited. The name ends in the unit.';

insert into core.tag_limits (name, amount, description)
values
('deepest_ford_m', 0.2, 'A deeper ford is left out.'),
('highest_kerb_m', 0.03, 'A higher kerb stops a wheelchair.'),
('narrowest_passage_m', 0.7, 'A narrower way, door or gap stops a wheelchair.'),
('ample_passage_m', 0.9, 'A narrower way, door or gap is not known to be step-free.'),
('steepest_slope_percent', 12, 'A steeper way costs a step-free walk ten times as much.'),
('gentle_slope_percent', 6, 'A steeper way is not known to be step-free.'),
('longest_underpass_m', 150, 'A longer car tunnel needs a mapped sidewalk. Most shorter ones have an unmapped one.'),
('longest_busy_underpass_m', 50, 'A longer tunnel of a busy road needs a mapped sidewalk.'),
('expressway_kmh', 80, 'From this speed limit on, a divided trunk road needs a mapped sidewalk.'),
('wide_road_lanes', 4, 'A road with this many lanes is wide, and counts as divided.'),
('wide_road_kmh', 60, 'This speed is assumed for a wide road without a sidewalk and without a speed limit.'),
('largest_estate_m', 10000, 'Streets behind a private way that are longer in total are a district, not an estate.'),
('lamps_off_hour', 23, 'Lamps with the meaning lit_part_night are assumed to go off at this hour.'),
('lamps_on_hour', 5, 'Such lamps are assumed to come on again at this hour.'),
('indoor_opening_hour', 6, 'An indoor passage without tagged hours opens at this full hour.'),
('indoor_closing_hour', 22, 'An indoor passage without tagged hours closes at this full hour.')
on conflict (name) do update set description = excluded.description;

create table if not exists core.implied_speeds (
    word text primary key,
    speed_kmh float8 not null check (speed_kmh between 0 and 999)
);
comment on table core.implied_speeds is 'The speed limits that maps give as words, as in maxspeed=DE:rural. A DBA may change the rows, because migrations fill only an empty table.';

-- Rural limits differ between countries, but nearly all are 80 km/h or more.
insert into core.implied_speeds (word, speed_kmh)
select s.* from (
    values
    ('rural', 80), ('trunk', 80), ('motorroad', 80), ('expressway', 80),
    ('national', 97), ('nsl_single', 97), ('nsl_dual', 113), ('none', 130)
) as s (word, speed_kmh)
where not exists (select from core.implied_speeds);

create table if not exists core.seasons (
    season text primary key check (season ~ '^[a-z_]+$'),
    first_month smallint not null check (first_month between 1 and 12),
    last_month smallint not null check (last_month between 1 and 12)
);
comment on table core.seasons is 'The months of the seasons that tags name, north of the equator. South of it, they are six months later. A DBA may change the rows, because migrations fill only an empty table.';

insert into core.seasons (season, first_month, last_month)
select s.* from (
    values ('spring', 3, 5), ('summer', 6, 8), ('autumn', 9, 11), ('fall', 9, 11), ('winter', 12, 2)
) as s (season, first_month, last_month)
where not exists (select from core.seasons);
