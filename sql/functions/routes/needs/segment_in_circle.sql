create or replace function core.segment_in_circle(p_from point, p_to point, p_circle circle)
returns table (inside_m float8, surcharge_m float8, nearest_m float8)
language sql immutable parallel safe security invoker
as $$
-- Points divide like complex numbers, which gives the centre's place along the segment and beside it. offset 0 keeps
-- each value from being computed again wherever it is used.
with turned as (
    select p_from <-> p_to as length_m, (center(p_circle) - p_from) / (p_to - p_from) * point(p_from <-> p_to, 0) as at
    where p_from <> p_to
    offset 0 -- noqa: AM09
),

clipped as (
    select
        greatest(-t.at[0], -sqrt(radius(p_circle) ^ 2 - t.at[1] ^ 2)) as begins_m,
        least(t.length_m - t.at[0], sqrt(radius(p_circle) ^ 2 - t.at[1] ^ 2)) as ends_m,
        abs(t.at[1]) as beside_m
    from turned as t
    where abs(t.at[1]) < radius(p_circle)
    offset 0 -- noqa: AM09
)

select
    c.ends_m - c.begins_m as inside_m,
    10 * radius(p_circle) * (asinh(c.ends_m / greatest(c.beside_m, 5)) - asinh(c.begins_m / greatest(c.beside_m, 5)))
    as surcharge_m,
    point(greatest(c.begins_m, -c.ends_m, 0), 0) <-> point(0, c.beside_m) as nearest_m
from clipped as c
where c.ends_m > c.begins_m
$$;

comment on function core.segment_in_circle(point, point, circle) is
'Measures the part of a straight segment that lies in a circle, and returns no row if there is none. In surcharge_m, '
'a metre at the rim costs as much as 10 more metres at the highest risk, and twice that at half the radius. No segment '
'counts as nearer than 5 m. routing/restrictions.py has the same formula. The function sets no search_path, '
'so that PostgreSQL can inline it.';
grant execute on function core.segment_in_circle(point, point, circle) to saferoute_api;
