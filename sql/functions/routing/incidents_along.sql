create or replace function core.incidents_along(p_lines geometry[], p_period tstzrange)
returns table (line bigint, counts json)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set max_parallel_workers_per_gather = '0'
set enable_sort = 'off'
set jit = 'off'
as $$
declare
    v_reach_m constant float8 := 75;
    v_cells constant text[] := core.geohash_cover(core.expand_metres(st_collect(p_lines), v_reach_m));
    v_since constant timestamptz := upper(p_period) - interval '1 year';
    v_until constant timestamptz := upper(p_period);
begin
    -- Without sorting, crimes are counted in a hash table: the planner expects a dozen, and there may be thousands.
    return query
    select unnest(r.lines), t.counts
    from (
        -- Walks share stretches: the crimes along the same line are counted once.
        select array_agg(l.line) as lines, l.geom
        from unnest(p_lines) with ordinality as l (geom, line)
        group by l.geom
    ) as r
    cross join lateral (
        select json_object_agg(q.counted_as, q.incidents order by q.incidents desc, q.counted_as) as counts
        from (
            select
                case when c.is_by_people then 'reported by people' else k.offence_class end as counted_as,
                sum(c.incidents) as incidents
            from (
                select b.category, b.source = 'people' as is_by_people, count(*) as incidents
                from core.latitude_bands(r.geom, v_reach_m) as s
                cross join lateral (
                    select d.category, d.source, st_x(d.geom) as lon, st_y(d.geom) as lat
                    from core.crime_data as d
                    where floor(st_y(d.geom) * 1000) = s.band
                        and st_x(d.geom) between s.west and s.east and st_y(d.geom) between s.south and s.north
                        and d.occurred_at >= v_since and d.occurred_at <= v_until and (v_cells is null or d.cell = any(v_cells))
                    offset 0 -- or the distance is planned again for each partition
                ) as b
                where st_dwithin(s.line_m, st_point(b.lon * s.lon_m, b.lat * s.lat_m), v_reach_m)
                group by 1, 2
            ) as c
            inner join core.crime_categories as k on k.category = c.category
            group by 1
        ) as q
    ) as t
    where t.counts is not null;
end
$$;

comment on function core.incidents_along(geometry[], tstzrange) is
'For each line (EPSG:4326, numbered from 1) the crimes within 75 m of it in the last year of the period, counted by offence class, those that people reported as `reported by people`; no row for a line without any.';
revoke all on function core.incidents_along(geometry[], tstzrange) from public;
grant execute on function core.incidents_along(geometry[], tstzrange) to saferoute_api;
