create or replace function core.signed_crimes(p_area geometry, p_change_ids bigint[])
returns table (
    sign integer, occurred_at timestamptz, time_precision text, category text, geom geometry, is_by_people boolean
)
language sql stable parallel safe security invoker
as $$
select 1, d.occurred_at, d.time_precision, d.category, d.geom, d.source = 'people'
from core.crime_data as d
where p_change_ids is null and d.geom operator(public.&&) p_area
union all
-- A refresh adds the pending changes later: what crime_data already shows of them is taken out here.
select -c.sign, c.occurred_at, c.time_precision, c.category, c.geom, c.is_by_people
from core.crime_changes as c
where p_change_ids is null and c.geom operator(public.&&) p_area
union all
select c.sign, c.occurred_at, c.time_precision, c.category, c.geom, c.is_by_people
from core.crime_changes as c
where c.change_id = any(p_change_ids) and c.geom operator(public.&&) p_area
$$;

comment on function core.signed_crimes(geometry, bigint[]) is
'Crimes in the box of an area (EPSG:4326) to add (sign 1) or to take away (-1). p_change_ids names rows of core.crime_changes; null stands for every crime except what is still pending there. Inlined, so it has no search_path of its own.';
revoke all on function core.signed_crimes(geometry, bigint[]) from public;
