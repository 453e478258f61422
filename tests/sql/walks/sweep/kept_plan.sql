-- Tests the prepared statement with which the sweep reads positions.
select plan(5);

create temporary table clock as select date_trunc('day', now(), 'UTC') as midnight;
insert into core.journeys (journey_id, user_id, cell, started_at, origin, points_from, points_until, cells)
values (tests.walk_id(), tests.walker(), 'dqcjr', now(), st_point(-77.03, 38.9, 4326), now() - interval '2 days', now() + interval '1 day', '{dqcjr}');
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
select
    j.journey_id,
    c.midnight + n * interval '1 hour',
    j.cell,
    j.user_id,
    j.origin
from core.journeys as j, clock as c, generate_series(-3, 3) as n;
-- Both arguments are hours after midnight.
create function pg_temp.unseen(p_heard integer, p_now integer) returns integer language sql as $$
select cardinality(u.points) from clock as c, core.unseen_points(
    array[tests.walk_id()], array[c.midnight + p_heard * interval '1 hour'], c.midnight + p_now * interval '1 hour', 10
) as u
$$;

prepare unseen_points_1 as select 1;
select is(pg_temp.unseen(-3, -1), 2, 'a statement that the session prepared under the same name is not run');
select is(pg_temp.unseen(-2, 2), 4, 'positions are read across midnight');
select is(pg_temp.unseen(0, 3), 3, 'the next day gets a new statement');
select is(pg_temp.unseen(1, 2), 1, 'the statement takes other times of that day');
select results_eq(
    $$select generic_plans::integer, custom_plans::integer from pg_prepared_statements where name = 'unseen_points_1'$$,
    'values (2, 0)', 'both reads of that day used one plan'
);
