create or replace function core.mark_sidewalks(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set enable_bitmapscan = off
set plan_cache_mode = force_custom_plan
set work_mem = '16MB'
as $$
declare
    -- The greatest distance from a path tagged as a sidewalk to its street. It is large enough to reach the centre line
    -- of a wide avenue.
    v_tagged_reach_m constant float8 := 30;
    -- A path that is not tagged as a sidewalk may be something else, so it must be closer to the street.
    v_untagged_reach_m constant float8 := 18;
    v_scale constant point := core.metres_per_degree(p_city_id);
begin
    perform 'PRAGMA:TABLE: edge_batch (like core.road_edges)';
    perform 'PRAGMA:TABLE: public_streets (name text, is_lit boolean, level smallint, geom geometry, line geometry, lamp_hours text)';
    with paths as materialized (
        select
            e.edge_id, e.geom, e.level, e.is_sidewalk, st_startpoint(m.line) as head, st_endpoint(m.line) as tail,
            st_lineinterpolatepoint(m.line, 0.1) as a, st_lineinterpolatepoint(m.line, 0.3) as b, st_lineinterpolatepoint(m.line, 0.5) as c,
            st_lineinterpolatepoint(m.line, 0.7) as d, st_lineinterpolatepoint(m.line, 0.9) as e,
            case when e.is_sidewalk then v_tagged_reach_m else v_untagged_reach_m end as reach_m
        from edge_batch as e
        -- offset 0 keeps the planner from computing an expression again wherever it is used.
        cross join lateral (select st_scale(e.geom, v_scale[0], v_scale[1]) offset 0) as m (line)
        where e.level >= 0 and (e.is_sidewalk or e.name is null and e.highway in ('footway', 'path', 'cycleway', 'crossing'))
    ),

    matches as materialized (
        select p.edge_id, m.name, m.is_lit, m.lamp_hours
        from paths as p
        cross join lateral (
            select s.name, s.is_lit, s.lamp_hours
            from (
                select n.name, bool_or(n.is_lit) as is_lit, min(n.lamp_hours) as lamp_hours, st_collect(n.line) as line
                from public_streets as n
                where n.geom && st_expand(p.geom, p.reach_m / v_scale[0], p.reach_m / v_scale[1]) and (n.level = p.level or p.is_sidewalk)
                group by n.name
                -- An untagged path needs all five points within reach, so one of them rules out most streets.
                having p.is_sidewalk or st_distance(p.c, st_collect(n.line)) <= p.reach_m
            ) as s
            cross join lateral (
                select st_distance(p.a, s.line), st_distance(p.b, s.line), st_distance(p.c, s.line), st_distance(p.d, s.line), st_distance(p.e, s.line)
                -- Require the path to run along the street, not across it. Projected onto the street, its ends must
                -- still be far apart.
                where st_distance(st_closestpoint(s.line, p.head), st_closestpoint(s.line, p.tail))
                    >= case when p.is_sidewalk then 0.5 else 0.8 end * st_distance(p.head, p.tail)
                offset 0
            ) as k (a, b, c, d, e)
            where (k.a <= p.reach_m)::integer + (k.b <= p.reach_m)::integer + (k.c <= p.reach_m)::integer
                + (k.d <= p.reach_m)::integer + (k.e <= p.reach_m)::integer >= case when p.is_sidewalk then 3 else 5 end
            -- Prefer named streets, so that an unnamed slip road beside an avenue does not get the avenue's sidewalk.
            order by s.name is null, (k.a + k.b + k.c + k.d + k.e) / 5, s.name
            limit 1
        ) as m
    )

    update edge_batch as e
    set is_sidewalk = true, sidewalk_of = m.name, is_lit = coalesce(e.is_lit, m.is_lit),
        lamp_hours = case when e.is_lit is null then m.lamp_hours else e.lamp_hours end
    from matches as m
    where e.edge_id = m.edge_id;
end
$$;

comment on function core.mark_sidewalks(integer) is
'Find the paths in edge_batch (see core.stage_map) that run along a street, and mark them as its sidewalks. Each gets the street''s name in sidewalk_of. It also gets the street''s is_lit and lamp_hours, unless the path has a lighting tag of its own.';
