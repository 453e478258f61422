-- New crimes appear on the map within a minute. Workers detect them and refresh the risk, which changes the version
-- number in the tile URLs.
select plan(10);

select tests.add_streets();
select tests.add_coverage('Gridton', 'police', tstzmultirange(tstzrange(now() - interval '1 year', now())));
select core.refresh_risk();

select ok(not tasks.has_new_crimes(), 'has_new_crimes is false at first');
insert into core.crime_data (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select
    'police',
    '1',
    now() - interval '1 hour',
    st_geohash(p.place, 5),
    'exact',
    'robbery reported by people',
    'x',
    p.place
from tests.town_point(100, 20) as p (place);
select ok(tasks.has_new_crimes(), 'has_new_crimes is true after an insert');
-- Backdate the last refresh, because now() is constant in this transaction and the version would not change.
update core.city_risk set refreshed_at = refreshed_at - interval '1 minute';
create temporary table before as select core.tile_version() as version;
select core.refresh_risk();
select ok(not tasks.has_new_crimes(), 'has_new_crimes is false after a refresh');
select ok(core.tile_version() > (select b.version from before as b), 'a refresh increases the tile version');

select is(length(tiles.risk(15, 0, 0)), 0, 'a tile without streets is empty');
select is(length(tiles.streets(7, 60, 47) || tiles.risk(7, 60, 47) || tiles.incidents(7, 60, 47)), 0, 'tiles at zoom 7 are empty');
select throws_ok($$select tiles.risk(30, 0, 0)$$, 'SR161', null, 'zoom 30 is refused');
select throws_ok($$select tiles.streets(3, 8, 0)$$, 'SR161', null, 'a tile column beyond the zoom level''s range is refused');
select throws_ok($$select tiles.incidents(null, 0, 0)$$, 'SR161', null, 'a null zoom is refused');
select throws_ok($$select tiles.risk(3, 0, 0, '{"hour": 168}')$$, 'SR018', null, 'hour 168 is refused, because the hours of a week are 0 to 167');
