-- The detour limit is measured from the walk for aversion 0, as in the route engine. In a circle to keep away from,
-- that walk can be longer than another.
select plan(2);

create function pg_temp.offered(p_safest_m float8) returns float8
language sql stable
as $$
select (f.walk).aversion
from core.fitting_walks(
    array[(0, null, null, null, 1000, null), (3, null, null, null, 900, null), (12, null, null, null, p_safest_m, null)]::core.found_walk[],
    '{12}', 0.5) as f
$$;

select is(pg_temp.offered(1500), 12::float8, 'a walk that is half as long again as that for aversion 0 is offered');
select is(pg_temp.offered(1501), 3::float8, 'a longer walk gives way to that of a lower aversion');
