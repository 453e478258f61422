create or replace function core.held_back_days(p_days date[]) returns daterange
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select daterange(
    greatest(
        least(d.days[1] - 90, d.days[least(200, cardinality(p_days))]),
        d.days[cardinality(p_days) / 2],
        d.days[cardinality(p_days)] + 1
    ),
    d.days[1] + 1
)
from (select array_agg(u.day order by u.day desc) as days from unnest(p_days) as u (day)) as d
$$;

comment on function core.held_back_days(date[]) is
'Returns the period that a test holds back, given the day of each violent crime. It is the last 91 days, or longer to '
'include 200 crimes, but it leaves about half of the crimes to learn from.';
