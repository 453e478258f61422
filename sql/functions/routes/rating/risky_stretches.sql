create or replace function core.risky_stretches(p_routes core.offered_walk[]) returns json[]
language plpgsql stable parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
as $$
begin
    return (
        with marked as (
            select n as route, l.*, l.leg - l.ordinality as island
            from generate_subscripts(p_routes, 1) as n cross join lateral unnest(p_routes[n].risky_legs) with ordinality as l
        ),

        stretches as (
            select m.route, m.city_id, min(m.starts_m) as from_m, max(m.starts_m + m.length_m) as to_m,
                coalesce(sum(m.length_m * m.risk) / nullif(sum(m.length_m), 0), max(m.risk)) as risk,
                st_makeline(m.geom order by m.leg) as line
            from marked as m
            group by m.route, m.island, m.city_id
        ),

        -- Group by line, so that the crimes along a stretch that several walks share are counted only once.
        counted as materialized (
            select
                array_agg(s.route) as routes, array_agg(s.from_m) as from_m, array_agg(s.to_m) as to_m, min(s.risk) as risk,
                core.incidents_along(s.city_id, s.line) as incidents
            from stretches as s
            group by s.city_id, s.line
        )

        select array_agg(coalesce(t.stretches_json, '[]') order by r)
        from generate_subscripts(p_routes, 1) as r
        left join (
            select u.route, json_agg(json_build_object(
                'from_m', core.rounded(u.from_m, 0.1),
                'to_m', core.rounded(u.to_m, 0.1),
                'risk', core.rounded(c.risk, 0.0001),
                'incidents', c.incidents
            ) order by u.from_m) as stretches_json
            from counted as c cross join lateral unnest(c.routes, c.from_m, c.to_m) as u (route, from_m, to_m)
            group by u.route
        ) as t on t.route = r
    );
end
$$;

comment on function core.risky_stretches(core.offered_walk[]) is
'Returns, for each route, a JSON array of its risky stretches with their incident counts by offence class. A stretch is a run of consecutive risky road links within one city.';
grant execute on function core.risky_stretches(core.offered_walk[]) to saferoute_api;
