select plan(4);

select is(
    core.geohash_box('dqcjr'),
    st_makeenvelope(-77.0361328125, 38.8916015625, -76.9921875, 38.935546875, 4326),
    'geohash_box returns the rectangle of a cell'
);
select throws_ok($$select core.geohash_box('DQCJR')$$, 'SR018', null, 'capital letters are not a geohash');
select throws_ok($$select core.geohash_box('dqcja')$$, 'SR018', null, 'the letter a is not in the geohash alphabet');
select throws_ok($$select core.geohash_box('')$$, 'SR018', null, 'an empty string is not a geohash');
