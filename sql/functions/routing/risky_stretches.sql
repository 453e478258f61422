create or replace function core.risky_stretches(p_routes core.route[], p_period tstzrange) returns json[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- As most walks: the query below takes ten times as long to find nothing.
    if not exists (
        select from unnest(p_routes) as r cross join lateral unnest(r.legs) as l where l.is_known and l.risk >= 0.5
    ) then
        return array_fill('[]'::json, array[cardinality(p_routes)]);
    end if;
    return (
        with marked as (
            select n as route, l.*, l.leg - row_number() over (partition by n order by l.leg) as island
            from generate_subscripts(p_routes, 1) as n cross join lateral unnest(p_routes[n].legs) as l
            where l.is_known and l.risk >= 0.5
        ),

        stretches as (
            select m.route, min(m.starts_m) as from_m, max(m.starts_m + m.length_m) as to_m,
                coalesce(sum(m.length_m * m.risk) / nullif(sum(m.length_m), 0), max(m.risk)) as risk,
                st_makeline(m.geom order by m.leg) as line
            from marked as m
            group by m.route, m.island
        ),

        numbered as materialized (
            select s.*, row_number() over (order by s.route, s.from_m) as i from stretches as s
        ),

        -- Of all walks at once: to plan this takes as long as to run it.
        counted as materialized (
            select c.line, c.counts
            from (select array_agg(n.line order by n.i) as lines from numbered as n) as a
            cross join lateral core.incidents_along(a.lines, p_period) as c
        )

        select array_agg(coalesce(t.told, '[]') order by r)
        from generate_subscripts(p_routes, 1) as r
        left join (
            select n.route, json_agg(json_build_object(
                'from_m', round(n.from_m::numeric, 1),
                'to_m', round(n.to_m::numeric, 1),
                'risk', round(n.risk::numeric, 4),
                'incidents', coalesce(c.counts, '{}')
            ) order by n.i) as told
            from numbered as n left join counted as c on c.line = n.i
            group by n.route
        ) as t on t.route = r
    );
end
$$;

comment on function core.risky_stretches(core.route[], tstzrange) is
'For each route the consecutive legs of risk 0.5 and more, half of what the city''s 95th percentile is, with the incidents behind them by offence class. Stretches where no source reports are never among them.';
revoke all on function core.risky_stretches(core.route[], tstzrange) from public;
grant execute on function core.risky_stretches(core.route[], tstzrange) to saferoute_api;
