create or replace function core.cell_figures(
    p_cells text[], p_week_part integer, p_time_zone text, p_period tstzrange
) returns table (cell text, figures jsonb)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set max_parallel_workers_per_gather = '0'
set jit = 'off'
as $$
declare
    -- Copy the bounds into constants, so that the planner can prune the partitions of other months and regions.
    v_since constant timestamptz := lower(p_period);
    v_until constant timestamptz := upper(p_period);
    v_area constant geometry := (select st_setsrid(st_extent(st_geomfromgeohash(c.c)), 4326) from unnest(p_cells) as c (c));
    v_stored constant record := core.stored_crime_bounds(v_area, v_until, p_time_zone);
    v_box constant geometry := v_stored.box;
    v_stored_until constant timestamptz := v_stored.until;
    v_regions constant text[] := core.geohash_cover(v_box, 5, 100000);
begin
    return query
    with found as (
        select st_geohash(s.geom, 7) as cell, k.offence_class, count(*) as crimes,
            count(*) filter (where s.time_precision = 'exact') as timed,
            count(*) filter (where s.time_precision = 'exact'
                and core.week_part(core.week_hour(s.occurred_at, p_time_zone)) = p_week_part) as at_that_time
        from core.crime_data as d
        inner join core.crime_categories as k on k.category = d.category
        cross join lateral core.shown_crime(
            d.source, d.category, d.published_category, d.geom, d.occurred_at, d.time_precision, p_time_zone
        ) as s
        -- Filter on the stored time and position first, so that partition pruning and the index apply. This is only a
        -- prefilter: the coarsened time and position from core.shown_crime decide whether and where a crime is counted.
        where d.occurred_at >= v_since and d.occurred_at < v_stored_until and d.cell = any(v_regions)
            and d.source <> 'people' and d.geom && v_box
            and not s.is_hidden and s.occurred_at >= v_since and s.occurred_at < v_until
        group by 1, 2
    )

    select f.cell, jsonb_object_agg(
        f.offence_class, jsonb_build_object('crimes', f.crimes, 'timed', f.timed, 'then', f.at_that_time))
    from found as f
    where f.cell = any(p_cells)
    group by f.cell;
end
$$;

comment on function core.cell_figures(text[], integer, text, tstzrange) is
'Counts the crimes of a period in each cell (a geohash of seven characters), by offence class. Each class has three counts: "crimes" is the total, "timed" counts the crimes whose hour is known, and "then" counts the timed crimes that happened in the part of the week p_week_part. A cell without crimes has no row. Positions and times are coarsened by core.shown_crime.';
grant execute on function core.cell_figures(text[], integer, text, tstzrange) to saferoute_api, saferoute_tasks;
