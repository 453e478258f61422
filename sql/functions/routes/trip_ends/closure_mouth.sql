create or replace function core.closure_mouth(
    p_edge_id bigint, p_at point, p_when core.time_window,
    out edge_id bigint, out fraction float8, out distance_m float8
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    -- Beyond this many closed ways, core.cut_at_closure finds the end.
    c_most_closed constant integer := 200;
    -- Fewer open ways than this may be a drive or a yard that the closure cuts off.
    c_enough_open constant integer := 30;
    v_mouth record;
    v_open integer;
    v_most_open integer := 0;
begin
    for v_mouth in
        with recursive reached (id, is_closed, vertex_id) as (
            select p_edge_id, true, null::bigint
            union
            select n.id, k.is_closed, case when not k.is_closed then j.vertex_id end
            from reached as r
            inner join core.road_links as l on l.edge_id = r.id
            inner join core.road_junctions as j on j.vertex_id = any(array[l.source, l.target])
            cross join lateral unnest(j.edge_ids) as n (id)
            cross join lateral core.is_closed_edge(n.id, p_when) as k (is_closed)
            where r.is_closed
        )

        select r.id, r.vertex_id, (l.target = r.vertex_id)::integer as share, d.metres
        from (select a.id, a.vertex_id from reached as a limit c_most_closed) as r -- noqa: AM09
        inner join core.road_links as l on l.edge_id = r.id
        inner join core.road_edges as e on e.edge_id = r.id
        cross join lateral (
            select p_at <-> case when l.target = r.vertex_id then l.target_at else l.source_at end
        ) as d (metres)
        where r.vertex_id is not null
        -- A walk should not end on other people's ground, in a tunnel or in an alley.
        order by l.estate is not null, e.level < 0, d.metres + 100 * e.isolation, r.id
    loop
        v_open := core.open_ways_reached(v_mouth.vertex_id, p_when, c_enough_open);
        if v_open > v_most_open then
            v_most_open := v_open;
            edge_id := v_mouth.id;
            fraction := v_mouth.share;
            distance_m := v_mouth.metres;
        end if;
        exit when v_open = c_enough_open;
    end loop;
end
$$;

comment on function core.closure_mouth(bigint, point, core.time_window) is
'Follows the closed ways from p_edge_id, and returns the junction nearest to p_at (in the city''s UTM zone) at which '
'an open way meets them, as an end of that way. Returns nulls if there is none nearby.';
grant execute on function core.closure_mouth(bigint, point, core.time_window) to saferoute_api;
