begin;
select plan(9);

select is(core.geohash(-77.0365, 38.8977), 'dqcjq', 'a geohash has five characters by default');
select is(core.geohash(-77.0365, 38.8977, 12), 'dqcjqcpex2y4', 'a geohash can have twelve characters');
select is(core.geohash(180, 90), 'zzzzz', 'the point at longitude 180 and latitude 90 has a geohash');
select throws_ok($$select core.geohash('NaN', 0)$$, 'SR010', null, 'NaN is rejected');
select throws_ok($$select core.geohash(0, 0, 13)$$, 'SR018', null, 'thirteen characters are rejected');

select is(
    core.geohash_box('dqcjr'),
    st_makeenvelope(-77.0361328125, 38.8916015625, -76.9921875, 38.935546875, 4326),
    'geohash_box returns the rectangle of a cell'
);
select throws_ok($$select core.geohash_box('DQCJR')$$, 'SR018', null, 'capital letters are not a geohash');
select throws_ok($$select core.geohash_box('dqcja')$$, 'SR018', null, 'the letter a is not in the geohash alphabet');
select throws_ok($$select core.geohash_box('')$$, 'SR018', null, 'an empty string is not a geohash');

select * from finish();
rollback;
