create or replace function core.signed_crimes(p_area geometry, p_change_ids bigint[])
returns table (
    sign integer, occurred_at timestamptz, time_precision text, category text, geom geometry, is_by_people boolean, source text,
    published_category text
)
language sql stable parallel safe security invoker
as $$
select 1, d.occurred_at, d.time_precision, d.category, d.geom, d.source = 'people', d.source, d.published_category
from core.crime_data as d
where p_change_ids is null and d.geom operator(public.&&) p_area
    -- The planner computes the cells, and then opens no other region's leaves.
    and d.cell = any(core.geohash_cover(p_area, 5, 100000))
union all
-- Cancel out the changes that are still queued in core.crime_changes. core.crime_data above already includes them, and
-- a later refresh will apply them, so they would be counted twice.
select -c.sign, c.occurred_at, c.time_precision, c.category, c.geom, c.is_by_people, c.source, c.published_category
from core.crime_changes as c
where p_change_ids is null and c.geom operator(public.&&) p_area
union all
select c.sign, c.occurred_at, c.time_precision, c.category, c.geom, c.is_by_people, c.source, c.published_category
from core.crime_changes as c
where c.change_id = any(p_change_ids) and c.geom operator(public.&&) p_area
$$;

comment on function core.signed_crimes(geometry, bigint[]) is
'Returns the crimes within the bounding box of p_area (EPSG:4326), each with the sign 1 if it is to be added to the risk sums or -1 if it is to be subtracted. If p_change_ids is given, it returns those rows of core.crime_changes, for an incremental update. If it is null, it returns the input of a full rebuild: all stored crimes, plus rows that cancel out the queued changes. The function sets no search_path, so that PostgreSQL can inline it.';
