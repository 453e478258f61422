create or replace function core.least_cost_walk(
    p_arcs text, p_hop core.hop, p_slack_m float8, out arcs bigint[], out nodes bigint[], out cost float8
)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_distance_m constant float8 := p_hop.from_at <-> p_hop.to_at;
    v_slack_m float8 := p_slack_m;
begin
    loop
        -- Order by seq, because path_seq is wrong for the first and the last row in pgRouting 3.7.3.
        select array_agg(r.edge order by r.seq), array_agg(r.node order by r.seq), max(r.agg_cost)
        into arcs, nodes, cost
        from pgr_dijkstra(core.corridor_query(p_arcs, p_hop, v_distance_m + v_slack_m), -1, -2, true) as r;
        -- Vertex 0 represents everything outside the ellipse. If the best path avoids it, that path is optimal for the
        -- whole city. Otherwise search again with a larger ellipse.
        exit when nodes is null or not 0 = any(nodes);
        v_slack_m := 2 * v_slack_m;
    end loop;
    -- Add back the straight-line distance that core.corridor_query subtracted from the costs. Both use the factor
    -- 0.995, because link lengths are measured on the spheroid and UTM distances can be up to 0.27 % longer.
    cost := cost + 0.995 * v_distance_m;
end
$$;

comment on function core.least_cost_walk(text, core.hop, float8) is
'Find the least-cost walk over these arcs (core.path_arcs) from the start of p_hop, vertex -1, to its end, vertex -2. Returns its arcs, vertices and cost, or nulls if there is none. The search covers an ellipse that grows until the result is optimal, and p_slack_m (core.first_slack) only sets its initial size. docs/explanations/routing.md proves that the result is optimal.';
grant execute on function core.least_cost_walk(text, core.hop, float8) to saferoute_api;
