create or replace function core.crime_groups(p_city text, p_day date, p_unit text, p_cell_length integer)
returns table (cell text, category text, public_crimes bigint, hidden_crimes bigint)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set jit = off -- JIT compilation is off because it took 1.9 s for this 10 ms query.
rows 200
as $$
declare
    v_first constant timestamp := date_trunc(p_unit, p_day::timestamp);
    v_next constant timestamp := v_first + ('1 ' || p_unit)::interval;
    v_reaches geometry[];
    v_published geometry[];
    v_cells text[];
    v_since timestamptz;
    v_until timestamptz;
begin
    -- Compute the bounds first, so that the planner gets constants and can prune partitions.
    select
        least(min(v_first at time zone c.time_zone), v_first at time zone 'UTC'),
        greatest(max(v_next at time zone c.time_zone), v_next at time zone 'UTC'),
        coalesce(array_agg(core.public_reach(c)), '{}'),
        -- A crime in these boxes has been published, however far it was moved. Skipping it saves coarsening it again.
        coalesce(array_agg(c.walkable_bounds) filter (where not exists (select from core.crime_precision as r where r.level = 'hidden')), '{}'),
        core.geohash_cover(st_expand(st_union(core.public_reach(c)) filter (where c.name = p_city), 0.001), 5, 4096)
    into v_since, v_until, v_reaches, v_published, v_cells
    from core.cities as c;
    return query
    with zones as (
        -- A crime outside all cities has the calendar of its source's city. A crime known only as "June" is stored at
        -- the first moment of June, which may still be May in UTC.
        select distinct on (v.source) v.source, c.time_zone
        from core.crime_coverage as v
        inner join core.cities as c on c.city_id = v.city_id
        order by v.source, v.city_id
    ),
    unpublished as materialized (
        -- Hidden crimes, and those outside all cities, may be counted but not listed, so the analysts' copy lacks them.
        select st_geohash(s.geom, p_cell_length) collate "C" as cell, d.category, d.source, d.occurred_at, s.is_hidden
        from core.crime_data as d
        -- core.shown_crime needs a time zone only to coarsen the time, which is not used here, so any zone will do. The
        -- filters below can use the stored time, because coarsening never moves a crime to another month.
        cross join lateral core.shown_crime(
            d.source, d.category, d.published_category, d.geom, d.occurred_at, d.time_precision, 'UTC'
        ) as s
        where d.occurred_at >= v_since
            and d.occurred_at < v_until
            and (v_cells is null or d.cell = any(v_cells))
            -- Exclude incidents reported by users. One person may have reported a whole group, and the reports
            -- disappear when that person is erased.
            and d.source <> 'people'
            and not d.geom && any(v_published)
            and (s.is_hidden or not s.geom && any(v_reaches))
    ),
    cells as materialized (
        -- The hidden crimes of a cell stay together. A border could cut off a sliver of the cell, and the city's total
        -- would then show that they happened there.
        select b.cell, (select p.city_id from core.city_of_place(core.geohash_box(b.cell)) as p) as city_id
        from (select distinct k.cell from unpublished as k) as b
    ),
    placed as materialized (
        select k.*, case when k.is_hidden then b.city_id end as city_id
        -- A full join cannot be a nested loop, which the planner would choose for rows without statistics.
        from unpublished as k full join cells as b on b.cell = k.cell
    )
    select k.cell collate "default", k.category, count(*) filter (where not k.is_hidden), count(*) filter (where k.is_hidden)
    from placed as k
    left join core.cities as c on c.city_id = k.city_id
    left join zones as z on z.source = k.source
    where c.name is not distinct from p_city
        and date_trunc(p_unit, k.occurred_at at time zone coalesce(c.time_zone, z.time_zone, 'UTC')) = v_first
    group by k.cell, k.category
    -- The order in which groups are found would reveal something of the stored rows.
    order by k.cell, k.category;
end
$$;

comment on function core.crime_groups(text, date, text, integer) is
'Counts the police-reported crimes that core.published_crimes lacks, in a city (null: outside all cities) and the month or year (p_unit) that contains p_day, by category and displayed geohash. The column hidden_crimes counts the crimes that must not be shown individually (see core.shown_crime). It includes groups that are too small to publish, so it must never reach analysts unfiltered. The function reads the partitions of that month or year, and also the adjacent partitions if a city''s time zone is not UTC.';
