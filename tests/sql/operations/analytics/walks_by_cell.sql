-- Tests the counts of walkers that analysts see. They are rounded to tens and leave out erased people.
select plan(23);

insert into core.cities (city_id, name, time_zone, utm_srid, walkable_bounds) overriding system value
values (9001, 'Washington', 'America/New_York', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
insert into core.city_cells (cell, city_id, streets_m, known_share, as_of)
values ('dqcjpx', 9001, 100, 0, now()), ('dqcjpw', 9001, 100, 0, now());
select core.make_period('core.journey_points', d, '{dqcj}')
from unnest('{2026-03-31 00:00+00,2026-04-01 00:00+00,2026-04-07 00:00+00}'::timestamptz[]) as d;

create function pg_temp.person(p_number integer) returns uuid
language sql as $$select md5(p_number::text)::uuid$$;
-- Records three positions in one cell for each of the people p_first to p_last.
create function pg_temp.walk(p_first integer, p_last integer, p_cell text, p_at timestamptz) returns void
language sql as $$
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
select gen_random_uuid(), p_at + s * interval '9 s', left(p_cell, 5), pg_temp.person(n), st_centroid(core.geohash_box(p_cell))
from generate_series(p_first, p_last) as n cross join generate_series(1, 3) as s
$$;
create function pg_temp.count_all() returns bigint
language sql volatile as $$
select coalesce(sum(core.count_people(l.leaf, l.rows_written)), 0)::bigint from core.uncounted_leaves() as l
$$;
create function pg_temp.exactly(p_cell text) returns integer
language sql as $$select sum(people)::integer from core.people_groups where cell = p_cell$$;

-- This is 22:00 on Tuesday 31 March in Washington, but already 1 April in UTC.
select pg_temp.walk(1, 40, 'dqcjpx', '2026-04-01 02:00+00');
select pg_temp.walk(1, 9, 'dqcjpw', '2026-04-01 02:00+00');
-- On a Tuesday morning in April, nine of the people walk again an hour later.
select pg_temp.walk(1, 25, 'dqcjpx', '2026-04-07 14:00+00');
select pg_temp.walk(1, 9, 'dqcjpx', '2026-04-07 15:00+00');
select pg_temp.walk(41, 70, 'zzzzzz', '2026-04-07 14:00+00');
select is(pg_temp.count_all(), 40 + 9 + 40 + 25 + 25 + 9 + 30::bigint, 'each person is counted once per cell, month and part of the week, and once per hour');
select is(pg_temp.count_all(), 0::bigint, 'a leaf partition without new rows is not counted again');
-- The leaf partition is looked up instead of named, because pg_partman 4 and 5 name partitions differently.
select is(core.count_people(p.tableoid::regclass, 0), 0::bigint, 'counting a leaf partition a second time adds no people')
from core.journey_points as p
where p.recorded_at >= '2026-04-07 00:00+00' and p.recorded_at < '2026-04-08 00:00+00' and p.cell like 'dqcj%'
order by p.recorded_at
limit 1;
select is(pg_temp.exactly('dqcjpx'), 65, 'the groups of a cell add up to the people counted in it');

select is_empty($$select * from analytics.walks_by_cell$$, 'no month is shown before it is over and counted');
update core.analytics_settings set counted_until = '2026-04-02 00:00+00';
select set_eq($$select distinct month from analytics.walks_by_cell$$, $$values ('2026-03-01'::date)$$, 'a month is shown once counted_until is a day past the month''s end');
update core.analytics_settings set counted_until = '2026-05-02 00:00+00';

set local role analyst;
select set_eq(
    $$select month, cell, week_part from analytics.walks_by_cell where people is not null$$,
    $$values ('2026-03-01'::date, 'dqcjpx', 'weekday, evening'), ('2026-04-01', 'dqcjpx', 'weekday, day')$$,
    'walks are grouped by the city''s local month and time, and small groups are hidden'
);
select ok(
    (
        select people in (30, 40) from analytics.walks_by_cell
        where month = '2026-03-01' and people is not null
    ),
    '40 people are shown as 30 or 40'
);
select ok(
    (
        select people in (10, 20) from analytics.walks_by_cell
        where month = '2026-04-01' and people is not null
    ),
    '25 people are shown as 10 or 20'
);
select is(
    (
        select count(*) from analytics.walks_by_cell
        where why_empty = 'fewer than 19 people, or nobody'
    ), 2 * 2 * 6 - 2::bigint,
    'small and empty groups both have a row with the same why_empty'
);
select is((select count(*) from analytics.walks_by_cell), (select count(distinct id) from analytics.walks_by_cell), 'ids are unique');
select results_eq(
    $$select hour from analytics.load_by_hour where people is not null order by hour$$,
    $$values ('2026-04-01 02:00+00'::timestamptz), ('2026-04-07 14:00+00')$$,
    'load_by_hour has figures only for hours in which enough people walked'
);
select is((select count(*) from analytics.load_by_hour), 48::bigint, 'load_by_hour has a row for every hour, also without a figure');
select throws_ok($$select * from core.people_groups$$, '42501', null, 'analysts cannot read the exact counts');
select throws_ok($$select * from core.counted_people$$, '42501', null, 'analysts cannot read who was counted');
reset role;

-- The number of rows that a query reads must not reveal hidden counts to an analyst.
select core.publish_counts(now());
insert into core.group_draws (is_of_hours, period) values (false, '2026-02-01 00:00+00');
select core.publish_counts(now());
set local enable_seqscan = off;
select is(
    tests.rows_read('analyst', $$select analytics.walks_of_month(9001, '2026-03-01')$$),
    tests.rows_read('analyst', $$select analytics.walks_of_month(9001, '2026-02-01')$$),
    'a query reads as many rows for a month with few walkers as for a month with none'
);
select is(
    tests.rows_read('analyst', $$select analytics.walks_of_month(9001, '2026-03-01')$$),
    tests.rows_read('analyst', $$select analytics.walks_of_month(9001, '2026-03-01') limit 1$$),
    'a query for one cell reads as many rows as a query for all'
);
reset enable_seqscan;

-- Erasing a person.
create temporary table before as select * from core.group_draws;
select is(core.erase_rows('core.counted_people', 'user_id', pg_temp.person(1), 100), 6::bigint, 'an erasure deletes every row in which the person is counted');
select is(pg_temp.exactly('dqcjpx'), 63, 'an erasure subtracts the person from each group');
select is_empty(
    $$select 1 from before as b inner join core.group_draws as d on d.draw = b.draw$$,
    'an erasure redraws the random rounding of all periods, so it does not reveal when the person walked'
);

-- Rounding the counts.
select results_eq(
    $$select distinct core.at_least(10, 10, n::text) from generate_series(1, 1000) as n order by 1$$,
    $$values (10), (null)$$, 'ten people are shown as ten or not at all'
);
select results_eq(
    $$select distinct core.at_least(19, 10, n::text) from generate_series(1, 1000) as n$$, $$values (10)$$,
    '19 people are always shown, as ten'
);
select is_empty(
    $$select 1 from generate_series(1, 100) as p, generate_series(1, 100) as n where core.at_least(p, 10, n::text) not between greatest(10, p - 18) and p$$,
    'a shown figure is never above the true count, nor more than 18 below it'
);
