create or replace function core.crimes_within(
    p_lines geometry[], p_reach_m float8, p_since timestamptz, p_until timestamptz, p_cells text[]
) returns table (line bigint, category text, is_by_people boolean, crimes bigint)
language plpgsql stable parallel safe security invoker rows 20
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set max_parallel_workers_per_gather = '0'
set enable_sort = 'off'
set enable_incremental_sort = 'off'
set jit = 'off'
as $$
begin
    -- Planned at each call, to open only these partitions, so it does no more than it must. Without sorting, crimes are
    -- counted in a hash table: the planner expects a dozen, and there may be thousands.
    return query
    select l.line, b.category, b.source = 'people', count(*)
    from unnest(p_lines) with ordinality as l (geom, line)
    cross join lateral core.latitude_bands(l.geom, p_reach_m) as s
    cross join lateral (
        select d.category, d.source, st_x(d.geom) as lon, st_y(d.geom) as lat
        from core.crime_data as d
        where floor(st_y(d.geom) * 1000) = s.band
            and st_x(d.geom) between s.west and s.east and st_y(d.geom) between s.south and s.north
            and d.occurred_at between p_since and p_until and (p_cells is null or d.cell = any(p_cells))
        offset 0 -- or the distance is planned again for each partition
    ) as b
    where st_dwithin(s.line_m, st_point(b.lon * s.lon_m, b.lat * s.lat_m), p_reach_m)
    group by 1, 2, 3;
end
$$;

comment on function core.crimes_within(geometry[], float8, timestamptz, timestamptz, text[]) is
'How many crimes of a time are within so many metres of each line or point (EPSG:4326, numbered from 1). p_cells are the geohash cells to look in; null: all.';
revoke all on function core.crimes_within(geometry[], float8, timestamptz, timestamptz, text[]) from public;
grant execute on function core.crimes_within(geometry[], float8, timestamptz, timestamptz, text[]) to saferoute_api;
