-- Tests how the risk of a road link is computed from its two crime densities (all crime and street violence) and the
-- factors of its neighbourhood.
select plan(5);

select is(core.link_risk(0.5, 0.25, 2::smallint, '{9,0.4}', '{9,0.8}', 0.3), 0.4::float8, 'the risk is the sum of the two densities, each multiplied by its factor');
select is(core.link_risk(3, 1, 1::smallint, '{9,1}', '{9,1}', 0.3), 1::float8, 'the risk is capped at 1');
select is(core.link_risk(-1e-18, 0, 1::smallint, '{1}', '{1}', 0.3), 0::float8, 'a slightly negative density, caused by rounding, gives a risk of 0');
select is(core.link_risk(null, null, 1::smallint, '{1}', '{1}', 0.3), 0.3::float8, 'a link without data gets the mean risk');
select is(core.link_risk(0.5, 0.5, 1::smallint, '{}', '{}', 0), 0::float8, 'the risk is 0 in a city that has no factors because it has no crimes');
