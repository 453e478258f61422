-- Moving staged rows to core.crime_data: repeated rows, corrections, and periods that a file does not cover.
select plan(15);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Test', 'UTC', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
select core.add_city_regions(city_id) from core.cities;

create function pg_temp.import(p_rows text[], p_city text default 'Test') returns jsonb
language sql volatile
as $$
insert into core.crime_staging
select r.n + 1, string_to_array(r.written, ',') from unnest(p_rows) with ordinality as r (written, n);
select core.store_crime_file(core.compare_crime_file(
    core.begin_crime_import(p_city), 'test', '{id,time,lon,lat,category}',
    '{"id": 1, "time": 2, "lon": 3, "lat": 4, "category": 5}', 4326, 'a file', md5(p_rows::text)
), null)
$$;
create function pg_temp.figures(p_summary jsonb) returns text
language sql stable
as $$
select concat_ws(' ', p_summary ->> 'loaded', p_summary ->> 'replaced', p_summary ->> 'unchanged', p_summary ->> 'removed')
$$;
create temporary view standing as
select
    d.source_id,
    to_char(d.occurred_at, 'YYYY-MM-DD') as day,
    d.cell,
    d.category
from core.crime_data as d
inner join core.crime_key as k on d.source = k.source and d.source_id = k.source_id and d.occurred_at = k.occurred_at and d.cell = k.cell;
create temporary table versions (version text, source_id text);

select is(
    pg_temp.figures(pg_temp.import('{"1,1916-03-04,-77.05,38.85,robbery","2,2016-03-04,-77.06,38.86,robbery","3,2016-04-04,-77.02,38.82,robbery"}')),
    '3 0 0 0', 'new rows are loaded, however old'
);
select is(
    (
        select array_agg(l.lower_cell order by l.lower_cell) from core.periods('core.crime_data') as p, core.leaves(p.period) as l
        where p.lower_bound = '1916-03-01'
    ),
    '{d,NULL}', 'a new month gets a leaf partition for the region of its crimes'
);
truncate core.crime_changes;
insert into versions select
    xmin::text || ctid::text,
    source_id
from core.crime_data;
select is(
    pg_temp.figures(pg_temp.import('{"1,1916-03-04,-77.05,38.85,robbery","2,2016-03-04,-77.06,38.86,robbery","3,2016-04-04,-77.02,38.82,robbery"}')),
    '0 0 3 0', 'rows that are imported a second time are counted as unchanged'
);
select results_eq(
    'select xmin::text || ctid::text, source_id from core.crime_data order by source_id',
    'select version, source_id from versions order by source_id', 'unchanged rows are not rewritten'
);
select is_empty('select from core.crime_changes', 'unchanged rows record no change for the risk refresh');
select is((select count(*) from core.crime_loads), 1::bigint, 'the same load is not recorded twice');

select is(
    pg_temp.figures(pg_temp.import('{"2,2016-03-05,-77.01,38.81,lurking","4,2016-04-04,-77.02,38.82,robbery"}')),
    '1 1 0 1', 'a corrected file replaces what changed and removes what is gone'
);
select results_eq(
    'select source_id, day, category from standing order by day',
    $$values ('1@1916-03#1', '1916-03-04', 'robbery'), ('2@2016-03#1', '2016-03-05', 'other'), ('4@2016-04#1', '2016-04-04', 'robbery')$$,
    'a corrected file changes only the months that it covers'
);
select is((select count(*) from core.crime_key), 3::bigint, 'each row has one key');
select is(
    (select count(*) from core.crime_data), (select count(*) from standing), 'each key has its row'
);
select results_eq(
    'select sign::integer, count(*) from core.crime_changes group by 1 order by 1',
    $$values (-1, 2::bigint), (1, 2::bigint)$$, 'each change is captured for the risk refresh'
);

insert into core.crime_category_names values ('lurking', 'theft');
select is(
    pg_temp.figures(pg_temp.import('{"2,2016-03-05,-77.01,38.81,lurking","4,2016-04-04,-77.02,38.82,robbery"}')),
    '0 1 1 0', 'a category name that a DBA has added since is applied on the next import'
);

-- Add a second city. It is so far away that an import for it rejects the first city's crimes.
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Far', 'UTC', 32630, st_makeenvelope(-6.05, 54.55, -5.82, 54.65, 4326));
select is(
    pg_temp.figures(pg_temp.import('{"9,2016-03-05,-6,54.6,lurking","2,2016-03-05,-77.01,38.81,lurking","4,2016-04-30,-77.02,38.82,robbery"}', 'Far')),
    '1 0 0 0', 'loading the file for another city leaves the rows of the first'
);
select is((select count(*) from core.crime_data), 4::bigint);
select throws_like(
    $$select pg_temp.import('{"2,2016-03-05,-77.01,38.81,lurking"}', 'Nowhere')$$,
    $$There is no city 'Nowhere'. Import its streets first, or choose an imported city: Far, Test$$
);
