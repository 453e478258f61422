create or replace function core.incidents_along(p_city_id integer, p_line geometry) returns json
language plpgsql stable strict parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
-- Force index scans, because the cached plan may have been made while the table was still empty.
set enable_seqscan = 'off'
-- Force hash aggregation: the planner expects a dozen crimes, but there may be thousands.
set enable_sort = 'off'
set jit = 'off'
as $$
declare
    v_reach_m constant float8 := 75;
    -- Simplify the line by 0.25 m, because every vertex is compared with every crime.
    v_line constant geometry := (
        select st_setsrid(st_simplify(core.line_in_metres(p_line, c.utm_srid), 0.25, true), 0)
        from core.cities as c where c.city_id = p_city_id);
begin
    return (
        select coalesce(json_object_agg(q.counted_as, q.incidents order by q.incidents desc, q.counted_as), '{}')
        from (
            select case when n.is_by_people then 'reported by people' else k.offence_class end as counted_as, sum(n.crimes) as incidents
            from (
                select c.category, c.is_by_people, sum(c.crimes) as crimes
                from core.bands_along(v_line, v_reach_m) as b
                cross join lateral (
                    select r.category, r.is_by_people, r.crimes from core.recent_crimes as r
                    where r.city_id = p_city_id and r.band = b.band and r.x_m between b.west and b.east
                        and r.y_m between b.south and b.north and st_dwithin(b.piece, st_point(r.x_m, r.y_m), v_reach_m)
                    offset 0 -- OFFSET 0 forces one index scan for each strip (band) of core.bands_along.
                ) as c
                group by 1, 2
            ) as n
            inner join core.crime_categories as k on k.category = n.category collate "default"
            group by 1
        ) as q
    );
end
$$;

comment on function core.incidents_along(integer, geometry) is
'Count the crimes of core.recent_crimes within 75 m of a line or point (EPSG:4326) by offence class, largest count first. People''s reports are counted as `reported by people`.';
grant execute on function core.incidents_along(integer, geometry) to saferoute_api;
