-- The table core.crime_precision decides how precisely a crime's place and time are shown. No search filter may reveal
-- more than that.
select plan(17);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Test', 'America/New_York', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
select tests.add_coverage('Test', 'police/north', '{[2016-01-01 05:00+00, 2017-01-01 05:00+00)}');
select core.make_period('core.crime_data', '2016-06-01 00:00+00');
insert into core.crime_data (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select
    'police/north',
    c.category as source_id,
    '2016-06-15 02:34:56+00',
    st_geohash(g.geom, 5),
    'exact',
    c.category,
    'Theft',
    g.geom
from (values ('sexual offence'), ('theft')) as c (category)
cross join st_point(-77.0503456, 38.8507891, 4326) as g (geom);

create function pg_temp.shown(
    p_category text, p_radius_m float8 default 2000, p_since timestamptz default null, p_until timestamptz default null,
    p_at geometry default st_point(-77.0503456, 38.8507891)
) returns jsonb language sql as $$
select f -> 'properties' || jsonb_build_object('at', f #> '{geometry,coordinates}')
from jsonb_array_elements(api.crimes_near(st_x(p_at), st_y(p_at), p_radius_m, p_since, p_until)::jsonb -> 'features') as f
where f #>> '{properties,category}' = p_category
$$;
create function pg_temp.squares() returns setof bigint language sql as $$
select s.incidents from core.cities as c, core.incident_squares(c, c.walkable_bounds, 22) as s where c.name = 'Test'
$$;
create temporary table before as select
    core.tile_version() as tile_version,
    core.coarse_position(st_point(-77.0503456, 38.8507891, 4326), 'street') as crossing;

select is(
    pg_temp.shown('theft') - '{category,offence_class,reported_by}'::text[],
    '{"at": [-77.0503456, 38.8507891], "distance_m": 0.0, "occurred_at": "2016-06-15T02:34:56+00:00", "time_precision": "exact"}',
    'a theft is shown as published'
);
select is(
    pg_temp.shown('sexual offence') - '{category,offence_class,reported_by}'::text[],
    (
        select jsonb_build_object(
            'at', array[st_x(crossing), st_y(crossing)],
            'distance_m', round(st_distance(crossing::geography, st_point(-77.0503456, 38.8507891, 4326)::geography)::numeric, 1),
            'occurred_at', '2016-06-14T04:00:00+00:00', 'time_precision', 'day'
        ) from before
    ),
    'a sexual offence is shown at a grid point, with only its local date'
);
select is(pg_temp.shown('sexual offence', 5), null, 'a small circle around its true position does not find a sexual offence');
select isnt(pg_temp.shown('sexual offence', 1, p_at => (select crossing from before)), null, 'a small circle around its shown position finds a sexual offence');
select is(pg_temp.shown('sexual offence', 2000, '2016-06-15 02:00+00', '2016-06-15 03:00+00'), null, 'a filter on its true hour does not find a sexual offence');
select isnt(pg_temp.shown('sexual offence', 2000, '2016-06-14 04:00+00', '2016-06-14 04:01+00'), null, 'a filter on its shown time finds a sexual offence');
select results_eq('select * from pg_temp.squares()', 'values (1::bigint), (1)', 'tiles count a sexual offence at its shown position');

update core.crime_data set time_precision = 'day'
where category = 'theft';
select is(pg_temp.shown('theft') ->> 'occurred_at', '2016-06-14T04:00:00+00:00', 'a crime whose hour is only estimated is shown with just its date');

insert into core.crime_precision values ('police', '*', 'area');
select is(pg_temp.shown('theft') ->> 'occurred_at', '2016-06-01T04:00:00+00:00', 'a rule for a publisher applies to all the police forces that it publishes for');
select is(pg_temp.shown('sexual offence') ->> 'time_precision', 'month', 'if two rules match, the coarser one applies');
select isnt(
    pg_temp.shown(
        'theft', 1, '2016-06-01 04:00+00', '2016-06-01 04:01+00', core.coarse_position(st_point(-77.0503456, 38.8507891, 4326), 'area')
    ),
    null, 'a search finds a crime at its shown place and time, however far they are from the stored ones'
);
select isnt(core.tile_version(), (select tile_version from before), 'changing a precision rule invalidates cached tiles');

insert into core.crime_precision values ('police/north', 'sexual offence', 'exact');
select is(pg_temp.shown('sexual offence') ->> 'distance_m', '0.0', 'a rule that names both the source and the category takes precedence');

update core.crime_precision set level = 'hidden'
where source like 'police%';
select is(json_array_length(api.crimes_near(-77.05, 38.85, 2000) -> 'features'), 0, 'hidden crimes are not listed');
select is_empty('select * from pg_temp.squares()', 'hidden crimes are not drawn on tiles');
select is_empty('select * from analytics.crimes_by_cell_month', 'hidden crimes are not shown to analysts in small groups');
select is_empty('select * from analytics.crimes_by_cell_year', 'hidden crimes are not in the yearly view, which has smaller cells');
