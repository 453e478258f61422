-- The ways in which publishers, spreadsheets and people write a time.
select plan(122);

-- Each row has a text, the UTC time that it means in New York, and its precision. The time and the precision are null
-- if the text is not a valid time.
create temporary table meanings (written text, utc timestamp, time_precision text);
insert into meanings values
-- Formats of city portals and police forces
('9/11/2017 3:33:18 PM', '2017-09-11 19:33:18', 'exact'),
('03/05/2019 10:40:00 PM', '2019-03-06 03:40', 'exact'),
('2019/03/05 05:00:00+00', '2019-03-05 05:00', 'exact'),
('2019-03-05T22:40:00.000', '2019-03-06 03:40', 'exact'),
('2017-09-11T15:33:18Z', '2017-09-11 15:33:18', 'exact'),
('2017-09-11T15:33:18.250-0700', '2017-09-11 22:33:18.25', 'exact'),
('2017-10', '2017-10-01 04:00', 'month'),
('2017-10-05', '2017-10-05 04:00', 'day'),
('03/05/2019 2240', '2019-03-06 03:40', 'exact'),
-- daylight saving changes
('3/12/2017 2:30:00 AM', '2017-03-12 07:30', 'exact'),
('11/5/2017 1:30:00 AM', '2017-11-05 06:30', 'exact'),
('1/1/1916 12:00:00 AM', '1916-01-01 05:00', 'exact'),
-- ISO 8601
('20190305', '2019-03-05 05:00', 'day'),
('20190305T2240', '2019-03-06 03:40', 'exact'),
('20171005T120000', '2017-10-05 16:00', 'exact'),
('20190305T224015Z', '2019-03-05 22:40:15', 'exact'),
('201903052240', '2019-03-06 03:40', 'exact'),
('2019-03-05T22:40:15,5', '2019-03-06 03:40:15.5', 'exact'),
('2019-03-05 24:00', '2019-03-06 05:00', 'exact'),
-- spreadsheets
('05/03/19 22:40', '2019-05-04 02:40', 'exact'),
('Jul-18', '2018-07-01 04:00', 'month'),
('07/2018', '2018-07-01 04:00', 'month'),
('05-Mar-19', '2019-03-05 05:00', 'day'),
('05.03.2019 22:40', '2019-05-04 02:40', 'exact'),
('05.03.2019 22.40', '2019-05-04 02:40', 'exact'),
('5. 3. 2019', '2019-05-03 04:00', 'day'),
('2019. 3. 5.', '2019-03-05 05:00', 'day'),
('5/3/2019 10:40 p. m.', '2019-05-04 02:40', 'exact'),
(E'3/5/2019, 10:40:00\u202fPM', '2019-03-06 03:40', 'exact'),
('43529', '2019-03-05 05:00', 'day'),
('43529.0', '2019-03-05 05:00', 'day'),
('43529.9444', '2019-03-06 03:40', 'exact'),
('43529.944444', '2019-03-06 03:40', 'exact'),
-- databases and programs
('1551825600', '2019-03-05 22:40', 'exact'),
('1551825600000', '2019-03-05 22:40', 'exact'),
('05-MAR-19 10.40.00.000000 PM', '2019-03-06 03:40', 'exact'),
('05MAR2019:22:40:00', '2019-03-06 03:40', 'exact'),
('05/Mar/2019:22:40:00 +0000', '2019-03-05 22:40', 'exact'),
('Tue Mar 05 2019 22:40:00 GMT-0500 (Eastern Standard Time)', '2019-03-06 03:40', 'exact'),
('2019-03-05T22:40:00-05:00[America/New_York]', '2019-03-06 03:40', 'exact'),
('2019-03-05 22:40:00 +0000 UTC', '2019-03-05 22:40', 'exact'),
-- Months written as words
('Mar 5, 2019', '2019-03-05 05:00', 'day'),
('March 5th, 2019 10:40 PM', '2019-03-06 03:40', 'exact'),
('Tuesday, March 5, 2019', '2019-03-05 05:00', 'day'),
('5 March 2019 22:40', '2019-03-06 03:40', 'exact'),
('2019 March 5', '2019-03-05 05:00', 'day'),
('5. März 2019', '2019-03-05 05:00', 'day'),
('5 de marzo de 2019', '2019-03-05 05:00', 'day'),
('5 août 2019 22:40', '2019-08-06 02:40', 'exact'),
-- zones
('2019-03-05 10:40 PM EST', '2019-03-06 03:40', 'exact'),
('2019-07-05 10:40 PM EDT', '2019-07-06 02:40', 'exact'),
('2019-03-05 22:40 UTC', '2019-03-05 22:40', 'exact'),
('2019-03-05 22:40 UTC+01:00', '2019-03-05 21:40', 'exact'),
('2019-03-05 22:40 GMT-5', '2019-03-06 03:40', 'exact'),
('2019-03-05 22:40 +0100', '2019-03-05 21:40', 'exact'),
('2019-03-05 22:40 Europe/London', '2019-03-05 22:40', 'exact'),
-- 12 and 24 hours
('2019-03-05 12:05 AM', '2019-03-05 05:05', 'exact'),
('2019-03-05 12:05 PM', '2019-03-05 17:05', 'exact'),
('2019-03-05 13:05 AM', null, null),
('2019-03-05 13:05 PM', null, null),
-- invalid or ambiguous times
('', null, null),
('31/31/2017', null, null),
('2019-02-30', null, null),
('2017-13', null, null),
('now', null, null),
('infinity', null, null),
('unknown', null, null),
('12:30', null, null),
('2019', null, null),
('201913', null, null),
('2019-W10-2', null, null),
('2019-064', null, null),
('5 Mar 22:40', null, null),
('18-Jul', null, null),
('Jul 18', null, null),
('2018.1', null, null),
('2019-03-05T22', null, null),
('2019-03-05 24:01', null, null),
('2019-03-05 22:75', null, null),
('2017-01-01 10:00:00+99', null, null),
('2019-07-05 22:40 CST', null, null), -- CST is ambiguous: it is used in both Chicago and Shanghai.
('2019-07-05 22:40 IST', null, null),
('2019-03-05 22:40 Foo/Bar', null, null),
('2019-03-05 22:40 FOO+3', null, null),
('-5/3/2019', null, null);

set local datestyle = 'ISO, MDY';
select is(core.local_time(core.usual_time(written), 'America/New_York') at time zone 'UTC', utc, format('%L is read', written)) from meanings;
select is(core.time_precision(core.usual_time(written)), time_precision, format('%L is %s', written, time_precision))
from meanings
where time_precision <> 'exact';
select is_empty(
    $$select written from meanings where time_precision = 'exact' and core.time_precision(core.usual_time(written)) <> 'exact'$$,
    'every text with a time of day has the precision "exact"'
);
set local datestyle = 'ISO, DMY';
select is(core.local_time(core.usual_time('05/03/19 22:40'), 'Europe/London'), '2019-03-05 22:40+00', 'the datestyle setting decides the order of day and month');

-- Random times are written in every format and must parse back to the same time.
select setseed(0.18);
create temporary table moments as
select
    m.moment,
    m.moment at time zone 'Europe/London' as here
from (
    select date_trunc('minute', timestamptz '1971-01-01' + random() * interval '55 years') as moment from generate_series(1, 500)
) as m
-- Skip the repeated hour at the end of daylight saving, which is ambiguous.
where (m.moment at time zone 'Europe/London') at time zone 'Europe/London' = m.moment;
create temporary table ways (way text, is_day_first boolean default true);
insert into ways values
('DD/MM/YYYY HH24:MI'), ('FMDD/FMMM/YYYY HH24:MI:SS'), ('DD.MM.YYYY HH24:MI'), ('DD-MM-YY HH24:MI'), ('DD/MM/YY HH12:MI AM'),
('YYYY-MM-DD HH24:MI'), ('YYYY-MM-DD"T"HH24:MI:SS.MS'), ('YYYYMMDD"T"HH24MI'), ('YYYYMMDDHH24MI'), ('YYYY/MM/DD HH12:MI:SS PM'),
('DD-Mon-YY HH24:MI'), ('DD-MON-YY HH12.MI.SS.US AM'), ('FMMonth FMDD, YYYY HH12:MI am'), ('Dy DD Mon YYYY HH24:MI:SS'), ('DDMONYYYY:HH24:MI:SS'),
('DD/MM/YYYY HH24MI'), ('DD.MM.YYYY HH24.MI');
select is_empty(
    format(
        $$select moment, %1$L from moments
          where core.local_time(core.usual_time(to_char(here, %1$L)), 'Europe/London') is distinct from moment$$, way
    ),
    format('every moment written as %s is read as itself', way)
) from ways;
select is_empty(
    $$select moment from moments
      where core.local_time(core.usual_time(extract(epoch from moment)::bigint::text), 'Europe/London') is distinct from moment and moment > '2001-09-10'$$,
    'every time written as seconds since 1970 parses back to the same time'
);
select is_empty(
    $$select moment from moments where core.local_time(core.usual_time(
          round(extract(epoch from here - timestamp '1899-12-30') / 86400, 6)::text
      ), 'Europe/London') is distinct from moment$$,
    'every time written as a spreadsheet''s days since 1899 parses back to the same time'
);
select is_empty(
    $$select moment from moments, (values ('Europe/London'), ('America/New_York'), ('Asia/Kolkata')) as z (zone)
      where core.local_time(core.usual_time(to_char(moment at time zone zone, 'YYYY-MM-DD HH24:MI ') || zone), 'Europe/Paris') is distinct from moment
          and (moment at time zone zone) at time zone zone = moment$$,
    'every time written with a zone name parses back to the same time'
);
