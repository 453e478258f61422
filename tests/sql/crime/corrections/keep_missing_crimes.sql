-- When a later file of the same source omits a stored crime, the crime is deleted as withdrawn. Crimes outside the
-- period, categories and districts that the file covers are kept.
select plan(22);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Test', 'UTC', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));

create function pg_temp.import(p_source text, p_rows text[]) returns void
language sql volatile
as $$
insert into core.crime_staging
select r.n + 1, string_to_array(r.written, ',') from unnest(p_rows) with ordinality as r (written, n);
select core.store_crime_file(core.compare_crime_file(
    core.begin_crime_import('Test'), p_source, '{id,time,lon,lat,category}',
    '{"id": 1, "time": 2, "lon": 3, "lat": 4, "category": 5}', 4326, 'a file', md5(p_rows::text)
), null)
$$;
-- Returns CSV rows with p_daily crimes for each day. An id such as t65.1 is the category's initial, the day of 2024 and
-- the crime's number on that day.
create function pg_temp.days(
    p_since date, p_until date, p_kind text default 'theft', p_daily integer default 1, p_place text default '-77.05,38.85'
) returns text[]
language sql stable
as $$
select array_agg(format('%s%s.%s,%s %s:30,%s,%s', left(p_kind, 1), d::date - '2024-01-01'::date + 1, n, d::date, 8 + n, p_place, p_kind) order by d, n)
from generate_series(p_since, p_until, interval '1 day') as d, generate_series(1, p_daily) as n
$$;
create function pg_temp.without(p_rows text[], p_ids text) returns text[]
language sql stable
as $$
select array_agg(r order by n) from unnest(p_rows) with ordinality as u (r, n) where split_part(r, ',', 1) <> all(string_to_array(p_ids, ' '))
$$;
-- Return the ids that existed after the first files and are gone after the last one.
create function pg_temp.gone(variadic p_files text[]) returns text
language plpgsql volatile
as $$
declare
    v_source text := md5(p_files::text);
    v_before text[];
begin
    for i in 1..cardinality(p_files) loop
        v_before := array(select k.source_id from core.crime_key as k where k.source = v_source);
        perform pg_temp.import(v_source, p_files[i]::text[]);
    end loop;
    return (
        select string_agg(split_part(b.id, '@', 1), ' ' order by b.id)
        from unnest(v_before) as b (id)
        where not exists (select from core.crime_data as d where d.source = v_source and d.source_id = b.id)
    );
end
$$;

create temporary table files (name text primary key, written text[]);
insert into files values
('march', pg_temp.days('2024-03-01', '2024-03-31')),
('december', pg_temp.days('2024-12-01', '2024-12-31')),
('year', pg_temp.days('2024-01-01', '2024-12-31')),
('few', '{"1,2024-03-02 21:00,-77.05,38.85,robbery","2,2024-03-12 21:00,-77.05,38.85,robbery","3,2024-03-22 21:00,-77.05,38.85,robbery"}'),
('late', '{"4,2024-03-05 23:00,-77.05,38.85,robbery","5,2025-01-08 21:00,-77.05,38.85,robbery"}');
create function pg_temp.file(p_name text) returns text[] language sql stable as $$
select written from files where name = p_name
$$;

-- Files that only add crimes.
select is(pg_temp.gone(pg_temp.file('few')::text, pg_temp.file('late')::text), null, 'a file with a crime that was reported late deletes no stored crimes');
select is(pg_temp.gone(pg_temp.file('march')::text, pg_temp.file('late')::text), null, 'a crime that was reported late deletes nothing from a fully stored month');
select is(
    pg_temp.gone(pg_temp.file('few')::text, pg_temp.file('late')::text, pg_temp.file('late')::text), null, 'importing a file of late reports twice deletes nothing'
);
select is(
    pg_temp.gone(pg_temp.file('few')::text, pg_temp.file('late')::text, (pg_temp.file('late') || '{"6,2025-02-08 21:00,-77.05,38.85,robbery"}')::text),
    null, 'a file of late reports that has grown deletes nothing'
);
select is(
    pg_temp.gone((pg_temp.file('few') || pg_temp.file('december'))::text, (pg_temp.file('late') || pg_temp.file('december'))::text),
    null, 'a file of late reports that repeats a stored month deletes nothing'
);
select is(
    pg_temp.gone(pg_temp.days('2024-03-01', '2024-03-24')::text, ('{"9,2024-03-02 23:00,-77.05,38.85,theft"}' || pg_temp.days('2024-03-11', '2024-03-31'))::text),
    null, 'a file of the last three weeks plus one older crime deletes nothing'
);

-- Files that correct earlier ones.
select is(pg_temp.gone(pg_temp.file('few')::text, pg_temp.without(pg_temp.file('few'), '2')::text), '2', 'a corrected file for a month deletes a withdrawn crime');
select is(pg_temp.gone(pg_temp.file('march')::text, pg_temp.without(pg_temp.file('march'), 't65.1 t70.1 t71.1')::text), 't65.1 t70.1 t71.1', 'a corrected file for a month can delete several withdrawn crimes');
select is(pg_temp.gone(pg_temp.file('year')::text, pg_temp.without(pg_temp.file('year'), 't40.1 t300.1')::text), 't300.1 t40.1', 'a corrected file for a year deletes the withdrawn crimes');
select is(
    pg_temp.gone(pg_temp.file('march')::text, pg_temp.without(pg_temp.file('year'), 't65.1')::text), 't65.1',
    'a file for a whole year deletes a withdrawn crime even if only one month was stored'
);
select is(
    pg_temp.gone(pg_temp.days('2024-03-01', '2024-03-14')::text, pg_temp.without(pg_temp.days('2024-03-08', '2024-03-21'), 't70.1')::text),
    't70.1', 'a file of the last two weeks deletes crimes only within those weeks'
);
select is(
    pg_temp.gone(pg_temp.days('2024-03-05', '2024-03-05', p_daily => 9)::text, pg_temp.without(pg_temp.days('2024-03-05', '2024-03-05', p_daily => 9), 't65.4')::text),
    't65.4', 'a single day is enough'
);
select is(
    pg_temp.gone(pg_temp.file('march')::text, replace(pg_temp.file('march')::text, '.1,', '.x,')),
    (select string_agg('t' || n || '.1', ' ' order by n) from generate_series(61, 91) as n),
    'if the publisher changes the ids of crimes, the rows with the old ids are deleted'
);
select is(
    pg_temp.gone('{"1,2024-03,-77.05,38.85,theft","2,2024-03,-77.06,38.85,robbery","3,2024-03,-77.07,38.85,arson"}', '{"1,2024-03,-77.05,38.85,theft","3,2024-03,-77.07,38.85,arson"}'),
    '2', 'a withdrawn crime is deleted even if only its month is known'
);

-- Files that hold only a part of the source's crimes.
select is(pg_temp.gone(pg_temp.days('2024-03-01', '2024-03-07')::text, pg_temp.days('2024-03-08', '2024-03-14')::text), null, 'the next week''s file deletes nothing from the previous week');
select is(
    pg_temp.gone(pg_temp.days('2024-03-01', '2024-03-31', p_daily => 6)::text, pg_temp.without(pg_temp.days('2024-03-01', '2024-03-31', p_daily => 6), (select string_agg('t' || d || '.' || n, ' ') from generate_series(61, 91) as d, generate_series(2, 6, 2) as n))::text),
    null, 'a file with only half of the stored rows deletes nothing'
);
select is(
    pg_temp.gone((pg_temp.days('2024-03-01', '2024-03-31', p_daily => 9) || pg_temp.days('2024-03-10', '2024-03-14', 'homicide'))::text, pg_temp.without(pg_temp.days('2024-03-01', '2024-03-31', p_daily => 9), 't65.2')::text),
    't65.2', 'a file that lacks a whole category does not delete that category''s crimes'
);
select is(
    pg_temp.gone((pg_temp.days('2024-03-01', '2024-03-31', p_daily => 9) || replace(pg_temp.days('2024-03-10', '2024-03-14', 'robbery', 1, '-77.01,38.81')::text, '.1,', '.9,')::text[])::text, (pg_temp.without(pg_temp.days('2024-03-01', '2024-03-31', p_daily => 9), 't65.2') || pg_temp.days('2024-03-01', '2024-03-31', 'robbery', 2))::text),
    't65.2', 'a file that lacks a whole district does not delete that district''s crimes'
);
select is(
    pg_temp.gone(pg_temp.days('2024-03-01', '2024-03-31', p_daily => 3)::text, pg_temp.days('2024-03-01', '2024-03-31', 'robbery', 3)::text),
    null, 'a file with another category for the same days deletes nothing'
);

-- The first import swaps day and month, so that 4 May is stored as 5 April.
create temporary table orders as
select
    array_agg(format('%s,2024-%s-%s,-77.05,38.85,theft', m * 100 + d, m, d) order by m, d) as month_first,
    array_agg(format('%s,2024-%s-%s,-77.05,38.85,theft', m * 100 + d, d, m) order by m, d) as day_first
from generate_series(1, 12) as m, generate_series(1, 12) as d;
select is(
    cardinality(string_to_array(pg_temp.gone(month_first::text, day_first::text), ' ')), 132, 'a second import replaces the crimes whose day and month were swapped'
) from orders;
select is(
    pg_temp.gone(pg_temp.file('march')::text, regexp_replace(pg_temp.file('march')::text, '03-(2.) ', '04-\1 ', 'g')),
    (select string_agg('t' || n || '.1', ' ' order by n) from generate_series(80, 89) as n), 'a crime that moves to another month is deleted from the old one'
);
select is((select count(*) from core.crime_key), (select count(*) from core.crime_data), 'each crime has its key');
