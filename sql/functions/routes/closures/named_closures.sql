create or replace function core.named_closures(
    p_when core.time_window, p_passed_edges bigint[], p_end_edge bigint, p_bypassed_edges bigint[]
) returns jsonb
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    v_edge_ids constant bigint[] := p_passed_edges || p_end_edge || p_bypassed_edges;
begin
    -- Most walks meet no closure, and one scan of the index shows that.
    if not exists (
        select from core.road_closures as c
        where c.edge_id = any(v_edge_ids) and c.month = p_when.month and c.closed && p_when.minutes
    ) then
        return '[]';
    end if;
    return (
        with met as (
            select distinct on (c.feature_id) c.feature_id, u.edge_id, u.n
            from unnest(v_edge_ids) with ordinality as u (edge_id, n)
            cross join lateral core.layer_closures(u.edge_id, p_when) as c
            order by c.feature_id, u.n
        ),

        -- A register often has several permits for one site, which a walker cannot tell apart.
        named as (
            select distinct on (k.relation, f.name, k.street) k.relation, f.name, k.street, m.n, e.geom
            from met as m
            inner join core.local_features as f on f.feature_id = m.feature_id
            inner join core.road_edges as e on e.edge_id = m.edge_id
            cross join lateral (
                select
                    case
                        when m.edge_id = any(p_passed_edges) then 'passes'
                        when m.edge_id = p_end_edge then 'ends_at'
                        else 'goes_round'
                    end as relation,
                    coalesce(e.name, e.sidewalk_of) as street
            ) as k
            order by k.relation, f.name, k.street, m.n
        )

        select coalesce(jsonb_agg(jsonb_build_object(
            'relation', d.relation, 'name', d.name, 'street', d.street,
            'lon', round(st_x(p.middle)::numeric, 6), 'lat', round(st_y(p.middle)::numeric, 6)
        ) order by d.n, d.name), '[]')
        from named as d
        cross join lateral st_lineinterpolatepoint(d.geom, 0.5) as p (middle)
    );
end
$$;

comment on function core.named_closures(core.time_window, bigint[], bigint, bigint[]) is
'Returns the field "closures" of a route: the core.layer_closures of the ways that it passes, ends at and goes round, '
'in that order.';
grant execute on function core.named_closures(core.time_window, bigint[], bigint, bigint[])
to saferoute_api, saferoute_tasks;
