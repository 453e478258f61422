create or replace function core.find_sidewalks(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    -- The greatest distance from a path tagged as a sidewalk to its street. It is large enough to reach the centre line
    -- of a wide avenue.
    v_tagged_reach_m constant float8 := 30;
    -- A path that is not tagged as a sidewalk may be something else, so it must be closer to the street.
    v_untagged_reach_m constant float8 := 18;
    v_scale constant point := core.metres_per_degree(p_city_id);
begin
    with paths as materialized (
        select
            e.edge_id, e.geom, e.level, e.is_sidewalk, st_scale(e.geom, v_scale[0], v_scale[1]) as line,
            case when e.is_sidewalk then v_tagged_reach_m else v_untagged_reach_m end as reach_m
        from core.road_edges as e
        where e.city_id = p_city_id and e.level >= 0
            and (e.is_sidewalk or e.name is null and e.highway in ('footway', 'path', 'cycleway', 'crossing'))
    ),

    matches as (
        select p.edge_id, m.name, m.is_lit
        from paths as p
        cross join lateral (
            select s.name, s.is_lit
            from (
                select n.name, bool_or(n.is_lit) as is_lit, st_scale(st_collect(n.geom), v_scale[0], v_scale[1]) as line
                from core.streets_near(p_city_id, st_expand(p.geom, p.reach_m / v_scale[0], p.reach_m / v_scale[1])) as n
                where n.level = p.level or p.is_sidewalk
                group by n.name
            ) as s
            cross join lateral (
                select count(*) filter (where d.metres <= p.reach_m) as near_points, avg(d.metres) as mean_m
                from (
                    select st_distance(st_lineinterpolatepoint(p.line, f), s.line)
                    from unnest('{0.1,0.3,0.5,0.7,0.9}'::float8[]) as f
                    offset 0
                ) as d (metres)
            ) as k
            where k.near_points >= case when p.is_sidewalk then 3 else 5 end
                -- Require the path to run along the street, not across it. Projected onto the street, its ends must
                -- still be far apart.
                and st_distance(st_closestpoint(s.line, st_startpoint(p.line)), st_closestpoint(s.line, st_endpoint(p.line)))
                >= case when p.is_sidewalk then 0.5 else 0.8 end * st_distance(st_startpoint(p.line), st_endpoint(p.line))
            -- Prefer named streets, so that an unnamed slip road beside an avenue does not get the avenue's sidewalk.
            order by s.name is null, k.mean_m, s.name
            limit 1
        ) as m
    )

    update core.road_edges as e
    set is_sidewalk = true, sidewalk_of = m.name, is_lit = coalesce(e.is_lit, m.is_lit)
    from matches as m
    where e.edge_id = m.edge_id;
end
$$;

comment on function core.find_sidewalks(integer) is
'Find the paths that run along a street, and mark them as its sidewalks. Each gets the street''s name in sidewalk_of. It also gets the street''s is_lit, unless the path has a lighting tag of its own.';
