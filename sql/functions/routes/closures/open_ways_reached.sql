create or replace function core.open_ways_reached(p_vertex_id bigint, p_when core.time_window, p_most integer)
returns integer
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
begin
    return (
        with recursive reached (edge_id, vertex_id) as (
            select null::bigint, p_vertex_id
            union
            select l.edge_id, l.source + l.target - r.vertex_id
            from reached as r
            inner join core.road_junctions as j on j.vertex_id = r.vertex_id
            inner join core.road_links as l on l.edge_id = any(j.edge_ids)
            where not core.is_closed_edge(l.edge_id, p_when)
        )

        -- Each way is reached in both directions.
        select count(r.edge_id) / 2 from (
            select a.edge_id from reached as a limit 2 * p_most + 1 -- noqa: AM09
        ) as r
    );
end
$$;

comment on function core.open_ways_reached(bigint, core.time_window, integer) is
'Returns how many ways can be reached from a junction without using a closed one, counting up to p_most.';
grant execute on function core.open_ways_reached(bigint, core.time_window, integer) to saferoute_api;
