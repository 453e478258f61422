create or replace function core.tg_road_edges__remove_from_junctions() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- Use EXECUTE so that the statement is planned each time, because it may remove one edge or a million.
    execute $sql$
        with touched as (
            delete from core.road_junctions as j
            using (
                select v.vertex_id, array_agg(r.edge_id) as edge_ids
                from removed as r cross join lateral (values (r.source), (r.target)) as v (vertex_id)
                group by v.vertex_id
            ) as r
            where j.vertex_id = r.vertex_id
            returning j.*, r.edge_ids as removed_ids
        )

        insert into core.road_junctions (vertex_id, edge_ids, bearings)
        select t.vertex_id, array_agg(b.edge_id), array_agg(b.bearing)
        from touched as t cross join lateral unnest(t.edge_ids, t.bearings) as b (edge_id, bearing)
        where not t.edge_ids <@ t.removed_ids and b.edge_id <> all(t.removed_ids)
        group by t.vertex_id
    $sql$;
    return null;
end
$$;

comment on function core.tg_road_edges__remove_from_junctions() is
'Statement trigger on core.road_edges: remove deleted edges from core.road_junctions, and delete the junctions that have no edge left.';
