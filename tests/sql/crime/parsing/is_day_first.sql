-- The order of day and month is detected from the whole file. If it is ambiguous, the operator must state it.
select plan(18);

create function pg_temp.order_of(p_dates text[]) returns boolean
language sql volatile
as $$
delete from core.crime_staging;
insert into core.crime_staging select u.n + 1, array[u.written] from unnest(p_dates) with ordinality as u (written, n);
select core.is_day_first(1)
$$;
select is(pg_temp.order_of('{3/2/2017,4/2/2017}'), null, 'the order is unknown if every date can be read both ways');
select is(pg_temp.order_of('{3/2/2017,"25/2/2017 10:00"}'), true, 'the day is first if a date begins with a number above 12');
select is(pg_temp.order_of('{3/2/2017,2/25/2017}'), false, 'the month is first if a date has a number above 12 in second place');
select is(pg_temp.order_of('{05/04/24 22:15,13/04/24 22:15}'), true, 'years may have two digits');
select is(pg_temp.order_of('{05.04.2024,13.04.2024 22:15}'), true, 'dates may be separated by dots');
select is(pg_temp.order_of('{05. 04. 2024,13. 04. 2024}'), true, 'dates may be separated by dots and spaces');
select is(pg_temp.order_of('{05-04-24,04-13-24}'), false, 'dates may be separated by hyphens');
select is(pg_temp.order_of(array[E'\u00a013/04/2024, 22:15']), true, 'non-breaking spaces and commas are ignored');
select is(pg_temp.order_of('{2024-04-05,2024-04-13T10:00}'), null, 'ISO dates do not decide the order');
select is(pg_temp.order_of('{05/12/2025,06/12/2025}'), null, 'the order stays unknown if both readings of every date are in the past');
select is(core.is_day_first(1, '2025-06-20'), false, 'an order that would put a crime in the future is ruled out');
select throws_ok(
    $$select pg_temp.order_of('{3/2/2017,25/2/2017,2/25/2017}')$$, '22023',
    'The file mixes date formats: the day comes first in 25/2/2017 (line 3), the month in 2/25/2017 (line 4). Add --dates day-first or --dates month-first; rows that do not fit are rejected'
);
select throws_ok(
    $$select pg_temp.order_of('{19-03-05,19-03-16,19-04-28}')$$, '22023',
    'Cannot read dates such as 19-03-05, which seem to begin with a two-digit year: write years with four digits'
);

-- A file with only ambiguous dates is rejected.
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Test', 'Europe/London', 32630, st_makeenvelope(-0.2, 51.4, 0, 51.6, 4326));
create function pg_temp.read(p_column text, p_dates text[], p_is_day_first boolean default null) returns text
language plpgsql volatile
as $$
begin
    delete from core.crime_staging;
    delete from core.crime_candidates;
    insert into core.crime_staging select u.n + 1, array[u.written, '-0.1', '51.5', 'theft'] from unnest(p_dates) with ordinality as u (written, n);
    perform core.compare_crime_file(
        (select city_id from core.cities), 'test', array[p_column, 'x', 'y', 'what'], '{"time": 1, "lon": 2, "lat": 3, "category": 4}', 4326,
        'a file', md5(p_dates::text), null, p_is_day_first
    );
    return (
        select string_agg(coalesce(c.reason, to_char(c.occurred_at at time zone 'Europe/London', 'YYYY-MM-DD ') || c.time_precision), ', ' order by c.line_number)
        from core.crime_candidates as c
    );
end
$$;
select throws_ok(
    $$select pg_temp.read('When', '{05/05/2025 22:15,02/11/2025 22:15}')$$, '22023',
    'The date 02/11/2025 (line 3) may be 2 November or 11 February, and no other date in the file shows which. Add --dates day-first or --dates month-first'
);
select is(pg_temp.read('When', '{02/11/2025,09/11/2025}', true), '2025-11-02 day, 2025-11-09 day', 'ambiguous dates are read in the order that the operator states');
select is(pg_temp.read('When', '{02/11/2025,11/25/2025}', true), '2025-11-02 day, time', 'a date that contradicts the stated order is rejected');
select is(pg_temp.read('When', '{05/05/2025}'), '2025-05-05 day', 'a date that reads the same both ways needs no option');
select is(
    pg_temp.read('Month', '{2018-07,Jul-18,Jul 18,01/07/2018,7/1/2018,2018-07-01,43282,15/07/2018}'),
    '2018-07-01 month, 2018-07-01 month, 2018-07-01 month, 2018-07-01 month, 2018-07-01 month, 2018-07-01 month, 2018-07-01 month, time',
    'a column of months is read as months, however a spreadsheet has saved it'
);
