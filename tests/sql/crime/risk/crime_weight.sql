select plan(4);

select is(core.crime_weight(8::smallint, '2000-01-01 00:00+00'), 8::float8, 'the weight of a crime on the reference date, 1 January 2000, equals its severity');
select is(
    round((
        core.crime_weight(8::smallint, '2017-07-01 00:00+00') / core.crime_weight(8::smallint, '2015-07-02 00:00+00')
    )::numeric, 12), 2.000000000000,
    'a crime weighs half as much as one that happened 730 days later'
);
select ok(core.crime_weight(1::smallint, '1916-01-01 00:00+00') > 0, 'the weight of a crime in 1916 does not underflow to 0');
select ok(core.crime_weight(10::smallint, '2200-01-01 00:00+00') < 'infinity', 'the weight of a crime in 2200 does not overflow');
