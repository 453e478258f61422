-- Whether times of day are real or placeholders is decided from the whole file, because a single row cannot show it.
select plan(26);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Test', 'America/New_York', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
select core.add_city_regions(city_id) from core.cities;

-- Import rows with a date and a time of day, and return the summary.
create function pg_temp.import(p_times text[], p_columns jsonb default '{}', p_times_of_day text[] default '{}') returns jsonb
language sql volatile
as $$
insert into core.crime_staging
select u.n + 1, array[u.n || ' ' || u.written, u.written, coalesce(p_times_of_day[u.n], ''), '-77.05', '38.85', 'robbery', '(38.85, -77.05)']
from unnest(p_times) with ordinality as u (written, n);
select core.store_crime_file(core.compare_crime_file(
    core.begin_crime_import('Test'), 'test', '{id,Date,Hour,x,y,what,Place}',
    '{"id": 1, "time": 2, "lon": 4, "lat": 5, "category": 6}'::jsonb || p_columns, 4326, 'a file', md5((p_times, p_times_of_day)::text)
), null)
$$;
-- Import rows and return their stored times in New York.
create function pg_temp.read(p_times text[], p_columns jsonb default '{}', p_times_of_day text[] default '{}') returns text
language plpgsql volatile
as $$
declare
    v_found text;
begin
    perform pg_temp.import(p_times, p_columns, p_times_of_day);
    v_found := (
        select string_agg(to_char(d.occurred_at at time zone 'America/New_York', 'MM-DD HH24:MI ') || d.time_precision, ', ' order by d.source_id)
        from core.crime_data as d
    );
    delete from core.crime_data;
    delete from core.crime_key;
    return v_found;
end
$$;

select is(pg_temp.read('{2019-03-05 00:00:00,2019-04-16 00:00:00}'), '03-05 00:00 day, 04-16 00:00 day', 'midnight on every row means that only the date is known');
select is(pg_temp.read('{2019-03-05T00:00:00.000,2019-04-16T00:00:00.000}'), '03-05 00:00 day, 04-16 00:00 day', 'midnight in ISO format with milliseconds means only the date');
select is(pg_temp.read('{03/15/2019 12:00:00 AM,04/16/2019 12:00:00 AM}'), '03-15 00:00 day, 04-16 00:00 day', '12:00:00 AM on every row means only the date');
select is(pg_temp.read('{2019-03-05 00:00,2019-04-16 09:15}'), '03-05 00:00 exact, 04-16 09:15 exact', 'midnight is taken as a real time if only half of the rows have it');
select is(
    pg_temp.read('{2019-03-05 00:00,2019-03-06 00:00,2019-03-07 00:00,2019-04-16 09:15}'),
    '03-05 00:00 day, 03-06 00:00 day, 03-07 00:00 day, 04-16 09:15 exact', 'midnight means only the date if most rows have it'
);
select is(pg_temp.read('{2019-03-05T00:00:00Z,2019-07-16T00:00:00Z}'), '03-05 00:00 day, 07-16 00:00 day', 'midnight in UTC on every row is read as the date that is written, with no time zone conversion');
select is(
    pg_temp.read('{2019/03/05 05:00:00+00,2019/07/16 04:00:00+00}'), '03-05 00:00 day, 07-16 00:00 day', 'the city''s midnight, written in UTC, means the local date'
);
select is(pg_temp.read('{2019-03-05T05:00:00Z,2019-07-16T05:00:00Z}'), '03-05 00:00 day, 07-16 00:00 day', 'the city''s midnight is recognised even if the publisher ignored daylight saving');
select is(pg_temp.read('{2019-03-05 12:00,2019-07-16 12:00}'), '03-05 00:00 day, 07-16 00:00 day', 'noon on every row means only the date');
select is(pg_temp.read('{2019-03-05 22:15,2019-07-16 22:15}'), '03-05 22:15 exact, 07-16 22:15 exact', 'the same evening time on two rows is taken as real');
select is(
    pg_temp.read(array(select to_char(date '2019-01-01' + d, 'YYYY-MM-DD 17:00') from generate_series(0, 99) as d)) like '%exact%', false, 'the same time on a hundred rows is a placeholder'
);

select is(
    pg_temp.read(
        '{03/15/2019 12:00:00 AM,03/16/2019 12:00:00 AM,03/17/2019 12:00:00 AM,03/18/2019 12:00:00 AM,03/19/2019 12:00:00 AM}', '{"time_of_day": 3}',
        '{2230,930,1,2400,""}'
    ),
    '03-15 22:30 exact, 03-16 09:30 exact, 03-17 00:01 exact, 03-19 00:00 exact, 03-19 00:00 day', 'a time of day may have a column of its own'
);
select is(
    pg_temp.read('{2019-03-05,2019-03-06,2019-03-07,2019-03-08}', '{"time_of_day": 3}', '{22:30,10:30 PM,22:30:15.0000000,1899-12-30 22:30:00}'),
    '03-05 22:30 exact, 03-06 22:30 exact, 03-07 22:30 exact, 03-08 22:30 exact', 'the time of day column is read in several formats'
);
select is(
    pg_temp.read('{2019/03/05 05:00:00+00,2019/07/16 04:00:00+00}', '{"time_of_day": 3}', '{22,0}'), '03-05 22:00 exact, 07-16 00:00 exact', 'the time of day column may hold only the hour'
);
select is(pg_temp.read('{2019-03-05,2019-03-06}', '{"time_of_day": 3}', '{0,0}'), '03-05 00:00 day, 03-06 00:00 day', 'an hour column of only zeros means no hour');

select is(
    pg_temp.import('{2019-03-05 00:00,2019-03-06 00:00,2019-03-07 00:00,2019-04-16 09:15}') -> 'notes',
    '["Date has the time 00:00 on 3 of 4 rows: they are read as dates, and their hour is not known; if it has a column of its own, add time_of_day=... to --map"]', 'the summary notes that times were read as dates'
);
select is(
    pg_temp.import('{2019-04-16 09:16,2019-W10-2}', '{"reported": 3}', '{2019-04-17,2019-04-18}') -> 'notes',
    $$["Date could not be read in 1 of the rows, such as line 3 ('2019-W10-2'): the day of the report stands in"]$$, 'the summary notes when the report date is used in place of an unreadable start time'
);
select is(pg_temp.import('{2020-04-16 09:15}') -> 'notes', '[]', 'the summary has no notes for an unambiguous file');
select is(
    pg_temp.import('{2019-04-16 09:15,2019-W10-2,2019-W11-2,2999-01-01}') -> 'examples',
    '{"time": {"line": 3, "value": "Date is ''2019-W10-2''"}, "future": {"line": 5, "value": "Date is ''2999-01-01''"}}',
    'the summary shows the first rejected row for each reason'
);
select is(
    pg_temp.import('{2019-04-16,2019-04-17}', '{"time_of_day": 3}', '{2230,2575}') -> 'examples' -> 'time' ->> 'value',
    $$Date is '2019-04-17', Hour is '2575'$$, 'the example of a rejected time shows all date and time columns'
);
select is(
    pg_temp.import('{2019-04-16}', '{"lon": 7, "lat": 7}') ->> 'rejected', '{}', 'both coordinates may stand in one column'
);
select is(
    pg_temp.import('{2019-04-16}', '{"lon": 6, "lat": 6}') -> 'examples' -> 'position' ->> 'value', $$what is 'robbery'$$, 'the example of a rejected position names a column that holds both coordinates only once'
);

-- A rejected row that is fixed and replayed (imported again) is parsed with the decisions that were made for its whole
-- file.
delete from core.crime_data;
delete from core.crime_key;
delete from core.crime_loads;
select pg_temp.import('{2019-05-05 00:00,2019-05-06 00:00,2019-05-32 00:00}');
select pg_temp.import('{2019-06-05,2019-06-06,2019-06-32}', '{"time_of_day": 3}', '{22,9,7}');
select core.fix_reject(r.reject_id, jsonb_build_object('Date', replace(r.content ->> 'Date', '-32', '-30')))
from core.crime_rejects as r;
select is(core.replay_crimes(array(select r.reject_id from core.crime_rejects as r)), 2::bigint, 'a rejected row can be fixed');
select results_eq(
    $$select to_char(d.occurred_at at time zone 'America/New_York', 'MM-DD HH24:MI'), d.time_precision from core.crime_data as d
      where d.source_id like '%fixed%' order by 1$$,
    $$values ('05-30 00:00', 'day'), ('06-30 07:00', 'exact')$$, 'a fixed row is parsed like the other rows of its file'
);
update core.crime_rejects set settled_at = null;
delete from core.crime_files;
select matches(
    (core.explain_reject(max(r.reject_id))).sentence, 'loaded now', 'a rejected row can be explained even if an earlier release imported its file'
) from core.crime_rejects as r;
select is((select count(*) from core.crime_staging), 0::bigint, 'the staging table is empty afterwards');
