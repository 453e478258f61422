create or replace function ops.lost_crimes() returns table (lower_bound timestamptz, crimes bigint)
language sql stable security definer
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
with doubtful as (
    select m.lower_bound from core.incomplete_crime_months as m
    union
    select k.lower_bound from core.known_periods as k
    where k.parent = 'core.crime_data'::regclass and core.qualified_name(k.period) is null
)

select l.lower_bound, l.crimes
from core.count_lost_crimes(
    (select min(d.lower_bound) from doubtful as d), (select max(d.lower_bound) + interval '1 month' from doubtful as d)
) as l
order by l.lower_bound
$$;

comment on function ops.lost_crimes() is
'Returns the months whose crimes were imported and are now gone without an archive, with the number of lost crimes. A '
'dropped month shows at once, and any other loss after the next maintenance.';
grant execute on function ops.lost_crimes() to operator;
