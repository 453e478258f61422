-- The least-cost walk on a small map where the right answer is known.
select plan(13);

select tests.add_streets();

-- Returns the number of each street on the walk, followed by the metres walked on it. The metres are negative if the
-- street is walked against the direction of its geometry. The start and the destination are each given as a street
-- number and a fraction of that street's length.
create function pg_temp.walk(
    p_from integer, p_from_fraction float8, p_to integer, p_to_fraction float8, p_aversion float8
) returns text
language sql stable
as $$
select string_agg(format('%s %s', e.edge_id % 1000000000, round((e.length_m * (u.t - u.f))::numeric)), ', ' order by u.i)
from core.find_path(tests.trip(p_from, p_from_fraction, p_to, p_to_fraction), 1, p_aversion) as p
cross join lateral unnest(p.edge_ids, p.from_fractions, p.to_fractions) with ordinality as u (edge_id, f, t, i)
inner join core.road_edges as e on e.edge_id = u.edge_id
$$;

select is(pg_temp.walk(1, 0.25, 3, 0.5, 0), '1 150, 2 200, 3 100', 'a walk that starts and ends mid-street includes only part of its first and last street');
select is(pg_temp.walk(3, 0.5, 1, 0.25, 0), '3 -100, 2 -200, 1 -150', 'the reverse walk has the same streets and distances in the opposite order and direction');
select is(pg_temp.walk(1, 0.25, 3, 0.5, 0.9), '1 150, 2 200, 3 100', 'at aversion 0.9 the walk takes the risky 200 m, whose cost of 380 is below the detour''s 400');
select is(pg_temp.walk(1, 0.25, 3, 0.5, 1.1), '1 150, 4 100, 5 200, 6 100, 3 100', 'at aversion 1.1 the walk takes the detour, whose cost of 400 is below the 420 of the risky 200 m');
select is(pg_temp.walk(3, 1, 4, 1, 3), '7 -224, 5 -200', 'a one-way street is used in its allowed direction');
select is(pg_temp.walk(4, 1, 3, 1, 3), '5 200, 6 100, 3 200', 'a one-way street is not used against its direction');
select is(pg_temp.walk(2, 0.2, 2, 0.7, 0), '2 100', 'a walk can stay within one street');
select is(pg_temp.walk(2, 0.7, 2, 0.2, 0), '2 -100', 'a walk can run backwards within one street');
select is(
    pg_temp.walk(7, 0.2, 7, 0.7, 0), '7 -45, 6 100, 3 200, 7 -67',
    'a walk to a point further back on a one-way street goes around the block'
);
select is(pg_temp.walk(9, 0.2, 9, 0.7, 0), '9 150', 'a walk can stay within a one-way street');
select is(pg_temp.walk(9, 0.7, 9, 0.2, 0), null, 'no walk reaches a point further back on a one-way street that cannot be entered from elsewhere');
select is(pg_temp.walk(1, 0, 3, 1, 0), '1 200, 2 200, 3 200', 'a walk from corner to corner includes no street with a length of zero');

select results_eq(
    $$
    select round((p.cost - e.length_m * 1.5)::numeric, 6)
    from core.cities as c
    inner join core.road_edges as e on e.edge_id = c.city_id * 1000000000::bigint + 2
    cross join lateral core.find_path(tests.trip(2, 0, 2, 1), 1, 0.5) as p
    $$,
    $$values (0::numeric)$$,
    'cost is length * (1 + aversion * risk)'
);
