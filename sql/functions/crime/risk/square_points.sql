create or replace function core.square_points(p_side_m integer)
returns table (east_m float8, north_m float8, share float8)
language sql immutable parallel safe security invoker rows 2
as $$
select 50 * x - 25 * (n.points + 1)::float8, 50 * y - 25 * (n.points + 1)::float8, 1 / n.points::float8 ^ 2
from (values (greatest(1, p_side_m / 50))) as n (points)
cross join generate_series(1, n.points) as x
cross join generate_series(1, n.points) as y
$$;

comment on function core.square_points(integer) is
'Returns points 50 m apart that fill a square, as offsets from its middle, with shares that add up to 1. A side of 0 '
'gives the middle alone. The function sets no search_path, so that PostgreSQL can inline it.';
