-- Analysts see the crimes that crimes_near shows, can count them in their own areas, and can compare two areas.
select plan(22);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Town', 'America/New_York', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
select tests.add_coverage('Town', 'police', '{[2016-01-01 05:00Z, 2016-07-01 04:00Z), [2016-08-01 04:00Z, 2016-08-11 04:00Z)}');
select core.make_period('core.crime_data', m, '{dqcj}') from generate_series(timestamptz '2016-01-01 00:00Z', '2016-08-01 00:00Z', '1 month') as m;
insert into core.source_categories select
    'police',
    unnest('{robbery,theft,homicide,sexual offence}'::text[]);
insert into core.crime_precision values ('*', 'homicide', 'hidden');
select core.store_areas('wards', '{West,East,Beyond}', array[
    st_makeenvelope(-77.1, 38.8, -77.05, 38.9, 4326), st_makeenvelope(-77.05, 38.8, -77.0, 38.9, 4326), st_makeenvelope(-77.0, 38.8, -76.98, 38.9, 4326)
]);

create function pg_temp.add(p_count integer, p_category text, p_at timestamptz, p_lon float8, p_source text default 'police') returns void
language sql as $$
insert into core.crime_data
select p_source, gen_random_uuid(), p_at, st_geohash(g, 5), 'exact', p_category, 'Theft', g
from st_point(p_lon, 38.87031, 4326) as g, generate_series(1, p_count)
$$;
select pg_temp.add(1, 'robbery', '2016-02-01 04:30Z', -77.0601);
select pg_temp.add(1, 'sexual offence', '2016-01-20 22:17Z', -77.06043);
select pg_temp.add(1, 'robbery', '2016-01-20 12:00Z', -77.0601);
select pg_temp.add(12, 'homicide', '2016-01-20 22:17Z', -77.0601);
select pg_temp.add(1, 'robbery', '2016-01-20 22:17Z', -77.0601, 'people');
-- Thefts rise by ten a month in both wards in April. In the west, lamps take thirty off that.
select pg_temp.add(n + m % 2, 'theft', make_timestamptz(2016, m, 15, 12, 0, 0), lon)
from generate_series(1, 6) as m, lateral (values (-77.07, case when m < 4 then 40 else 20 end), (-77.02, case when m < 4 then 40 else 50 end)) as w (lon, n);

create temporary table public_crimes as
select
    f #>> '{properties,category}' as category,
    (f #>> '{properties,occurred_at}')::timestamptz as at,
    f #>> '{properties,time_precision}' as precision,
    f -> 'geometry' as geom
from jsonb_array_elements(api.crimes_near(-77.06, 38.87, 5000)::jsonb -> 'features') as f
where f #>> '{properties,reported_by}' = 'police';
grant select on public_crimes to analyst;
create function pg_temp.ward(p_name text) returns geometry language sql as $$select geom from analytics.areas where area = p_name$$;
create function pg_temp.explained() returns setof text language plpgsql as $$
begin
    return query execute $q$explain (analyze, verbose) select * from analytics.crimes where occurred_at = '2016-01-20 22:17Z'$q$;
end
$$;

set local role analyst;
set local search_path = analytics, public;
select bag_eq(
    'select category, occurred_at, time_precision, st_asgeojson(geom, 7)::jsonb from crimes', 'table public_crimes',
    'the view has the police''s crimes exactly as crimes_near shows them'
);
select is((select count(*) - count(distinct id) from crimes), 0::bigint, 'its key is unique');
select is((
    select month from crimes
    where local_time = '2016-01-31 23:30'
), '2016-01-01', 'months are local');
select is(
    array(
        select category from crimes
        where occurred_at between '2016-01-20' and '2016-01-21'
        order by id
    ),
    '{sexual offence,robbery}', 'the order of the rows does not reveal a coarsened time'
);
select is_empty($$select line from pg_temp.explained() as line where line ~ 'crime_data'$$, 'nor does EXPLAIN ANALYZE');
select is_empty(
    $$select from crimes_in(st_buffer(st_point(-77.06043, 38.87031, 4326), 0.00001))$$, 'a tiny polygon does not find where a coarsened crime was'
);
select is(
    (select count(*) from crimes_in(st_transform(st_buffer(st_point(-77.0601, 38.87031, 4326), 0.00001), 26985), '2016-01-01', '2016-02-02')),
    2::bigint, 'a polygon in any SRID finds the exact crimes, but none of twelve hidden ones'
);
select is(
    (select count(*) from crimes_in(pg_temp.ward('West'), '2016-02-01', '2016-02-02')), 0::bigint, 'its days are those of the city, not of the session'
);
select throws_like($$select from crimes_in(st_point(-77.06, 38.87, 4326))$$, '%no polygon%', 'a point is no area');
select throws_like($$select from crimes_in(st_flipcoordinates(pg_temp.ward('West')))$$, '%no imported city%', 'swapped coordinates do not give zero');

select results_eq(
    $$select category, crimes::integer, why_empty from crimes_by_area_month
      where area = 'West' and month = '2016-01-01' and category in ('robbery', 'sexual offence', 'homicide', 'drugs') order by 1$$,
    $$values ('drugs', null, 'No source here publishes this category.'), ('homicide', null, 'This category is hidden.'),
        ('robbery', 2, null), ('sexual offence', 1, null)$$,
    'a ward has counts only of the categories that are published and shown'
);
select results_eq(
    $$select crimes::integer, covered_days, sources from crimes_by_area_month where area = 'East' and category = 'robbery' and month >= '2016-06-01' order by month$$,
    $$values (0, 30, 1), (null, 0, 0), (0, 10, 1)$$, 'a month without data is not a month without crimes'
);
select is_empty($$select from crimes_by_area_month where area = 'Beyond' and crimes is not null$$, 'nor is a ward without data');

select results_eq(
    $$select area_before, area_after, control_before, control_after, change, low, high, warning
      from before_and_after(pg_temp.ward('West'), pg_temp.ward('East'), '2016-04-01', 3, '{theft}')$$,
    $$values (122::bigint, 61::bigint, 122::bigint, 151::bigint, -90::bigint, -132::bigint, -48::bigint, null)$$,
    'the change is the difference of the differences, with its interval'
);
select matches((before_and_after(pg_temp.ward('West'), pg_temp.ward('East'), '2016-04-01', 3, '{robbery}')).warning, 'too few', 'few crimes bring a warning');
select throws_like($$select before_and_after(pg_temp.ward('West'), pg_temp.ward('East'), '2016-05-01', 3)$$, '%do not cover%', 'a missing month is no fall');
select throws_like($$select before_and_after(pg_temp.ward('West'), pg_temp.ward('Beyond'), '2016-04-01', 3)$$, '%cover the control%', 'a control needs data');
select throws_like($$select before_and_after(pg_temp.ward('West'), pg_temp.ward('West'), '2016-04-01', 3)$$, '%overlap%', 'an area is not its own control');
select throws_like(
    $$select before_and_after(pg_temp.ward('West'), pg_temp.ward('East'), '2016-04-01', 3, '{homicide}')$$, '%no public data%', 'a hidden category is refused'
);
reset role;

update core.crime_coverage set area = st_multi(st_expand(area, 1));
select cmp_ok(
    (select st_ymax(part) from core.area_sources(st_makeenvelope(-77.1, 38.8, -77, 39.1, 4326))), '<', 38.95::float8,
    'a place whose crimes are not public does not count as covered'
);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Quarter', 'America/New_York', 32618, st_makeenvelope(-77.03, 38.86, -77.01, 38.88, 4326));
select results_eq(
    'select city, count(*)::integer from analytics.crimes group by 1 order by 1', $$values ('Quarter', 273), ('Town', 186)$$,
    'where cities overlap, each crime is listed once'
);
select is((select sum(crimes)::integer from analytics.crimes_by_area_month), 459, 'and it is counted once');
