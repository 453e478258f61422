create or replace function core.incidents_along(p_lines geometry[], p_period tstzrange)
returns table (line bigint, counts json)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
declare
    v_reach_m constant float8 := 75;
    v_all constant geometry := st_collect(p_lines);
    v_cells constant text[] := core.geohash_cover(core.expand_metres(v_all, v_reach_m));
    -- Walks share stretches: the crimes along the same line are counted once.
    v_lines constant geometry[] := array(select distinct unnest(p_lines));
begin
    return query
    select
        unnest(array_positions(p_lines, v_lines[q.line]))::bigint,
        json_object_agg(q.counted_as, q.incidents order by q.incidents desc, q.counted_as)
    from (
        select
            c.line, case when c.is_by_people then 'reported by people' else k.offence_class end as counted_as,
            sum(c.crimes) as incidents
        from core.crimes_within(v_lines, v_reach_m, upper(p_period) - interval '1 year', upper(p_period), v_cells) as c
        inner join core.crime_categories as k on k.category = c.category
        group by 1, 2
    ) as q
    group by q.line;
end
$$;

comment on function core.incidents_along(geometry[], tstzrange) is
'For each line (EPSG:4326, numbered from 1) the crimes within 75 m of it in the last year of the period, counted by offence class, those that people reported as `reported by people`; no row for a line without any.';
revoke all on function core.incidents_along(geometry[], tstzrange) from public;
grant execute on function core.incidents_along(geometry[], tstzrange) to saferoute_api;
