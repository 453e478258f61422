create or replace function core.find_missing_crimes(p_city core.cities, p_load core.crime_loads) returns void
language sql volatile strict security invoker
set search_path = core, public, pg_temp
-- Force hash joins. The statistics lack the imported rows, so the planner may expect one row and choose a join that
-- takes quadratic time.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
insert into core.crime_candidates (source, source_id, published_at, action, stood_at, stood_in)
with months as (
    select
        c.source,
        date_trunc('month', c.published_at, p_load.time_zone) as month,
        min(min(c.published_at)) over (partition by c.source) as since,
        max(max(c.published_at)) over (partition by c.source) as until
    from core.crime_candidates as c
    where c.action not in ('rejected', 'removed')
    group by 1, 2
),
covered as materialized (
    select k.*
    from months as v
    cross join lateral (
        select s.*, case when s.published_at between v.since and v.until then 'removed' else 'nearby' end as action
        from core.crime_key as s
        where s.source = v.source
            and s.published_at between v.month and v.month + '32 days'
            and (s.published_at = v.month or s.published_at >= v.since - interval '1 day')
            and date_trunc('month', s.published_at, p_load.time_zone) = v.month
        offset 0 -- OFFSET 0 makes the planner read each month by the index, instead of joining the whole table.
    ) as k
),
missing as materialized (
    select k.* from covered as k
    where not exists (
            select from core.crime_candidates as c
            where c.source = k.source and c.source_id = k.source_id and c.action <> 'rejected'
        )
        -- Do not remove a crime that was loaded from a rejected row after an operator fixed it, as long as the file
        -- still contains the unfixed row.
        and not exists (
            select
            from core.known_rejects(p_city.city_id, p_load.header) as n
            inner join core.crime_rejects as r on r.reject_id = n.reject_id
            where r.replayed_source = k.source and r.replayed_as = k.source_id
        )
),
-- Consider only geohash cells within 300 km of the city, because an import rejects crimes that are further away. Test
-- for 295 km, because a crime can be up to 3.5 km from the centre of its cell.
near as materialized (
    select c.cell
    from (select distinct m.cell from missing as m) as c
    where st_dwithin(
        st_setsrid(st_pointfromgeohash(c.cell), 4326)::geography, p_city.walkable_bounds::geography, 295000
    )
)
select m.source, m.source_id, m.published_at, m.action, m.occurred_at, m.cell
from missing as m inner join near as n on n.cell = m.cell
$$;

comment on function core.find_missing_crimes(core.cities, core.crime_loads) is
'Finds the stored crimes that the imported file should contain but does not: those near this city that lie within the file''s months and time span. Adds them to core.crime_candidates with the action "removed", and those beside that span with "nearby".';
