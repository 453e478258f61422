create or replace function core.crime_groups(p_day date, p_unit text, p_cell_length integer)
returns table (city text, cell text, category text, public_crimes bigint, hidden_crimes bigint, geom geometry)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set jit = off -- JIT compilation is off because it took 1.9 s for this 10 ms query.
rows 200
as $$
declare
    v_first constant timestamp := date_trunc(p_unit, p_day::timestamp);
    v_next constant timestamp := v_first + ('1 ' || p_unit)::interval;
    v_since timestamptz;
    v_until timestamptz;
begin
    -- Compute the bounds first, so that the planner gets constants and can prune partitions.
    select min(v_first at time zone t.zone), max(v_next at time zone t.zone)
    into v_since, v_until
    from (select c.time_zone from core.cities as c union select 'UTC') as t (zone);
    return query
    with zones as (
        -- Use the calendar of the source's city. A London crime known only as "June" is stored at the first moment of
        -- June, which is still May in UTC.
        select distinct on (v.source)
            v.source,
            v_first at time zone c.time_zone as begins_at,
            v_next at time zone c.time_zone as ends_at
        from core.crime_coverage as v
        inner join core.cities as c on c.city_id = v.city_id
        order by v.source, v.city_id
    ),
    groups as (
        select
            st_geohash(s.geom, p_cell_length) collate "C" as cell,
            d.category,
            count(*) filter (where not s.is_hidden) as public_crimes,
            count(*) filter (where s.is_hidden) as hidden_crimes
        from core.crime_data as d
        left join zones as z on z.source = d.source
        -- core.shown_crime needs a time zone only to coarsen the time, which is not used here, so any zone will do. The
        -- filters below can use the stored time, because coarsening never moves a crime to another month.
        cross join lateral core.shown_crime(d.source, d.category, d.geom, d.occurred_at, d.time_precision, 'UTC') as s
        where d.occurred_at >= v_since
            and d.occurred_at < v_until
            and d.occurred_at >= coalesce(z.begins_at, v_first at time zone 'UTC')
            and d.occurred_at < coalesce(z.ends_at, v_next at time zone 'UTC')
            -- Exclude incidents reported by users. One person may have reported a whole group, and the reports
            -- disappear when that person is erased.
            and d.source <> 'people'
        group by 1, 2
    ),
    cells as materialized (
        select
            b.cell,
            x.box,
            (
                select c.name
                from core.cities as c
                where c.walkable_bounds && x.box
                order by st_area(c.walkable_bounds), c.city_id
                limit 1
            ) as city
        from (select distinct g.cell from groups as g) as b
        cross join lateral core.geohash_box(b.cell) as x (box)
    )
    select b.city, g.cell collate "default", g.category, g.public_crimes, g.hidden_crimes, b.box
    from groups as g inner join cells as b on b.cell = g.cell;
end
$$;

comment on function core.crime_groups(date, text, integer) is
'Counts the police-reported crimes of the month or year (p_unit) that contains p_day, by category and by the geohash of their displayed position. The column hidden_crimes counts the crimes that must not be shown individually (see core.shown_crime). It includes groups that are too small to publish, so it must never reach analysts unfiltered. The function reads the partitions of that month or year, and also the adjacent partitions if a city''s time zone is not UTC.';
