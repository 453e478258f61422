-- Choosing the safest time to leave.
select plan(10);

select tests.add_streets();
-- Lower the risk from 23:00 to midnight to a tenth, so that this is the best hour.
update core.risk_factors set all_factors = '{0.1}'
where week_hour = 24;
create function pg_temp.ask(p_hours integer, p_max_detour float8 default null, p_x float8 default 0) returns jsonb
language sql stable
as $$
select api.safest_departure(st_x(f), st_y(f), st_x(t), st_y(t), '2020-06-01 21:40+01', p_hours, p_max_detour)::jsonb
from tests.town_point(p_x, 0) as f, tests.town_point(p_x + 200, 0) as t
$$;

select results_eq(
    $$
    select d ->> 'local_time', round((d ->> 'exposure')::numeric)
    from jsonb_array_elements(pg_temp.ask(3, null, 200) -> 'departures') as d
    $$,
    $$values ('2020-06-01T21:40', 200::numeric), ('2020-06-01T22:00', 200), ('2020-06-01T23:00', 20), ('2020-06-02T00:00', 200)$$,
    'departures are listed for the requested time and each full hour after it'
);
select is(pg_temp.ask(3, null, 200) #>> '{best,local_time}', '2020-06-01T23:00', 'the departure with the least exposure is the best');
select is(pg_temp.ask(1, null, 200) #>> '{best,local_time}', '2020-06-01T21:40', 'of two departures with equal exposure, the earlier one is the best');
select is((pg_temp.ask(1, 2, 200) #>> '{best,exposure}')::numeric, 0.0, 'if the detour limit allows a walk around the risky street, the best departure has no exposure');
select results_eq(
    $$select a -> 'best', a ->> 'notice' like 'No source%' from pg_temp.ask(1, null, -400) as a$$,
    $$values ('null'::jsonb, true)$$,
    'without crime data there is no best departure, and a notice says so'
);
select throws_ok('select pg_temp.ask(13)', 'SR018', null, 'more than twelve hours are rejected');
select throws_ok('select pg_temp.ask(0)', 'SR018', null, 'zero hours are rejected');

-- Closes a street from 23:00 on Monday to 06:00 on Tuesday.
create function pg_temp.close(p_edge integer) returns void
language sql volatile
as $$
insert into core.road_closures (city_id, edge_id, month, closed)
select city_id, city_id * 1000000000::bigint + p_edge, 6, '{[1380,1800)}' from core.cities
$$;
select pg_temp.close(2);
select results_eq(
    $$
    select round((d ->> 'length_m')::numeric)
    from tests.town_point(100, 0) as f, tests.town_point(500, 0) as t, jsonb_array_elements(api.safest_departure(
        st_x(f), st_y(f), st_x(t), st_y(t), '2020-06-01 21:40+01', 3, 0)::jsonb -> 'departures') as d
    $$,
    '{400,400,600,600}'::numeric[],
    'the shortest walk goes around a street once it is closed'
);
select pg_temp.close(8);
select is(jsonb_array_length(pg_temp.ask(3, null, -300) -> 'departures'), 2, 'a departure time at which closures leave no possible walk is not listed');
update core.road_closures set closed = '{[0,10080)}';
select throws_ok('select pg_temp.ask(3, null, -300)', 'SR012', null, 'the request is refused if no walk is possible at any of the departure times');
