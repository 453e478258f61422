create or replace function core.with_sidewalk_crossings(p_crossings core.road_crossing[], p_pieces core.walk_piece[])
returns core.road_crossing[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    -- This is the farthest that a sidewalk lies from the middle of a street that is not a main road.
    v_reach_m constant float8 := 20;
    v_found core.road_crossing[] := p_crossings;
    v_crossing core.road_crossing;
begin
    for v_crossing in
        with pieces as (
            select
                p.vertex_id, p.name, p.kind, p.length_m, lag(p.name) over walked as name_before,
                sum(p.length_m) over walked - p.length_m as starts_m
            from unnest(p_pieces) with ordinality as p
            window walked as (order by p.ordinality)
        ),

        sidewalks as (
            select p.name, range_agg(int4range(
                (p.starts_m - v_reach_m)::integer, (p.starts_m + p.length_m + v_reach_m)::integer
            )) as near
            from pieces as p
            where p.kind = 'sidewalk'
            group by p.name
            -- A few metres round a corner do not make it her street.
            having sum(p.length_m) > v_reach_m
        )

        select p.starts_m, s.name, 'uncounted' as crossing
        from sidewalks as s
        inner join pieces as p on s.near @> p.starts_m::integer
        where s.name not in (coalesce(p.name, ''), coalesce(p.name_before, '')) and (
            select count(*) >= 2
            from core.road_junctions as j
            inner join core.road_edges as e on e.edge_id = any(j.edge_ids)
            where
                j.vertex_id = p.vertex_id and cardinality(j.edge_ids) >= 4
                and e.name = s.name and e.highway in ('tertiary', 'unclassified', 'residential')
        )
        order by p.starts_m
    loop
        v_found := core.with_crossing(v_found, v_crossing, v_crossing.at_m, v_crossing.at_m);
    end loop;
    return v_found;
end
$$;

comment on function core.with_sidewalk_crossings(core.road_crossing[], core.walk_piece[]) is
'Adds a crossing wherever a walk crosses a lesser street to reach or leave that street''s own sidewalk. The side '
'streets that she passes on her way get none, because they leave her no choice.';
grant execute on function core.with_sidewalk_crossings(core.road_crossing[], core.walk_piece[]) to saferoute_api;
