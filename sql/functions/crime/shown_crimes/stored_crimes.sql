create or replace function core.stored_crimes(
    p_box geometry, p_cells text[], p_since timestamptz, p_until timestamptz, p_reported timestamptz[]
) returns table (
    source text, category text, published_category text, geom geometry, occurred_at timestamptz, time_precision text
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set jit = 'off'
set constraint_exclusion = 'off'
set max_parallel_workers_per_gather = '0'
as $$
begin
    return query
    select d.source, d.category, d.published_category, d.geom, d.occurred_at, d.time_precision
    from core.crime_data as d
    where (d.occurred_at >= p_since and d.occurred_at < p_until or d.occurred_at = any(p_reported) and d.source = 'people')
        and d.cell = any(p_cells)
        -- The subquery hides the box from the planner, which would otherwise load each partition's spatial histogram.
        and d.geom && (select p_box);
end
$$;

comment on function core.stored_crimes(geometry, text[], timestamptz, timestamptz, timestamptz[]) is
'Returns the crimes in a box (EPSG:4326) and its geohash cells that occurred in [p_since, p_until), and users'' reports at the times p_reported. They are not coarsened. This query is planned on every call in order to prune partitions, so it is kept apart from the rest of core.crimes_near.';
grant execute on function core.stored_crimes(geometry, text[], timestamptz, timestamptz, timestamptz[]) to saferoute_api;
