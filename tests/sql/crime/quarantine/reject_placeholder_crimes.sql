-- Publishers' placeholders for unknown or secret times and places do not distort the risk.
select plan(22);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Test', 'Europe/Berlin', 32633, st_makeenvelope(13.3, 52.4, 13.4, 52.5, 4326));

create temporary table file (n integer, day text, hour text, x text, y text, kind text);
-- Resets the file to 240 crimes in March, each at a different place, ten in each hour of the day.
create function pg_temp.fresh() returns void
language sql volatile
as $$
delete from file;
insert into file
select n, '2024-03-' || to_char(1 + n % 19, 'FM00'), n % 24, 13.31 + n % 16 * 0.005, 52.41 + n / 16 * 0.005, (array['theft', 'robbery', 'burglary', 'drugs'])[1 + n % 4]
from generate_series(0, 239) as n
$$;
create function pg_temp.import(p_source text, p_columns jsonb default '{"time_of_day": 3}', p_keeps_piles boolean default false) returns jsonb
language sql volatile
as $$
insert into core.crime_staging select f.n + 2, array[f.n::text, f.day, f.hour, f.x, f.y, f.kind] from file as f;
select core.store_crime_file(core.compare_crime_file(
    core.begin_crime_import('Test'), p_source, '{id,Date,Hour,x,y,what}', '{"id": 1, "time": 2, "lon": 4, "lat": 5, "category": 6}'::jsonb || p_columns,
    4326, 'a file', md5(p_source), p_keeps_piles => p_keeps_piles
))
$$;
create function pg_temp.notice() returns text
language sql stable
as $$ select core.violence_notice(c.city_id, 'SRID=4326;LINESTRING(13.33 52.43, 13.34 52.44)') from core.cities as c $$;

select pg_temp.fresh();
update file set x = '0', y = '0'
where kind = 'robbery' and n > 1;
select is(
    pg_temp.import('hidden') -> 'notes',
    jsonb_build_array(
        $$59 of the 60 rows of 'robbery' are rejected: the risk lacks this kind of crime$$,
        'The file has no usable violent crime. Unless other files of this source have some, walks say that their risk leaves out violence'
    ), 'the notes name a category whose rows are nearly all rejected'
);
select matches(pg_temp.notice(), 'no usable violent crime', 'routes get a notice if the source has no violent crime');
update core.crime_data set category = 'assault'
where category = 'drugs';
select core.refresh_usable_sources();
select is(pg_temp.notice(), null, 'the notice disappears once the source has violent crimes');
update core.crime_data set category = 'drugs'
where category = 'assault';

select pg_temp.fresh();
update file set hour = (array['NULL', 'S/D', '99', '-1'])[n]
where n between 1 and 4;
select results_eq(
    $$select s -> 'hours' -> 23, s -> 'without_hour', s -> 'rejected', s -> 'notes' from pg_temp.import('odd hours') as s$$,
    $$values ('10'::jsonb, '4'::jsonb, '{}'::jsonb, '[]'::jsonb)$$, 'placeholders such as 99 in an hour column do not cause it to be read as HHMM'
);
select is(pg_temp.notice(), null, 'there is no notice about missing violent crimes if a second source has some');

update file set hour = 'soir';
select results_eq(
    $$select h.nth::integer - 1 from jsonb_array_elements(pg_temp.import('shifts') -> 'hours') with ordinality as h (n, nth) where h.n::integer > 0$$,
    'select generate_series(16, 23)', 'crimes that give only a police shift are spread over the hours of that shift'
);
select is((
    select min(time_precision) || max(time_precision) from core.crime_data
    where source = 'shifts'
), 'dayday', 'crimes with only a shift have the precision "day"');
select is(pg_temp.import('shifts') -> 'unchanged', '240', 'importing a file with shifts again changes nothing');

select pg_temp.fresh();
update file set day = case when n % 2 = 0 then '2024-03-04 23:00' else '2024-04-04 22:00' end;
select is(pg_temp.import('no zone', '{}') -> 'without_hour', '240', 'local midnight written in UTC without a zone counts as a date without an hour');
select results_eq(
    $$select distinct (occurred_at at time zone 'Europe/Berlin')::text from core.crime_data where source = 'no zone' order by 1$$,
    $$values ('2024-03-05 00:00:00'), ('2024-04-05 00:00:00')$$, 'a local midnight written in UTC is stored under the city''s local date'
);
update file set day = case when n = 0 then '2024-03-04T13:37:00Z' when n % 2 = 0 then '2024-03-04T08:00:00Z' else '2024-04-04T07:00:00Z' end;
select is(pg_temp.import('far zone', '{}') -> 'without_hour', '239', 'midnight in another zone counts as a date, even if one row has a real time');
update file set day = format('2024-03-04 %s', case when n < 50 then '00:01' else n % 24 || ':' || 10 + n % 7 end);
select is(pg_temp.import('spike', '{}') -> 'without_hour', '50', 'a time that far too many rows share counts as unknown');

select pg_temp.fresh();
update file set day = case n when 0 then '03/25/2024' when 1 then '99/99/9999' else 10 + n % 19 || '/03/2024' end;
select is(pg_temp.import('slips') -> 'rejected', '{"time": 2}', 'a few odd dates are rejected and do not change the order of day and month');

select pg_temp.fresh();
update file set kind = 'rape', x = '13.35', y = case when n % 2 = 0 then '52.4444' else '52.4555' end
where n < 41;
select matches(
    pg_temp.import('masked') -> 'notes' ->> 0, '^41 crimes of the category sexual offence lie on 2 points, of which the busiest are 52.44440, 13.35000', 'the notes name the points, such as police stations, at which implausibly many sexual offences are placed (piles)'
);
select is((
    select count(*) from core.crime_data
    where source = 'masked' and category = 'sexual offence'
), 0::bigint, 'sexual offences that pile up on a few points are not loaded');
select is(core.replay_crimes(array(
    select reject_id from core.crime_rejects
    where reason = 'pile'
)), 0::bigint, 'replaying quarantined rows does not load the crimes of a pile');
select is(pg_temp.import('masked', p_keeps_piles => true) -> 'loaded', '41', 'the crimes of a pile are loaded if the operator asks to keep piles');

select pg_temp.fresh();
update file set x = '13.35', y = '52.4444'
where n < 60;
select is(pg_temp.import('default point') -> 'rejected', '{"pile": 60}', 'crimes on a default point for unknown addresses are rejected');
update file set kind = 'shoplifting'
where n < 55;
select is(pg_temp.import('shop') -> 'rejected', '{}', 'many shoplifting cases at one point are loaded, because the point may be a real shop');
select matches(pg_temp.import('shop') -> 'notes' ->> 0, '^60 crimes lie on one point.*they count there', 'the notes name a pile that was loaded');
select pg_temp.fresh();
update file set x = 13.31 + n % 3 * 0.01, y = '52.45';
select is(pg_temp.import('districts') -> 'rejected', '{}', 'crimes that are all placed at district centres are loaded');

select is(
    array[core.joined_date('2024', 'März', '5'), core.joined_date('2024', '3', null), core.joined_date('2024', '3', 'LUNES')],
    '{2024-03-05,2024-03,NULL}', 'a date can be joined from year, month and day columns'
);
