create or replace function core.tg_road_edges__add_to_junctions() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- Use EXECUTE so that the statement is planned each time, because it may add one edge or a million.
    execute $sql$
        insert into core.road_junctions as j (vertex_id, edge_ids, bearings)
        select b.vertex_id, array_agg(b.edge_id), array_agg(core.bearing(b.at, b.next_at))
        from (
            select e.source, e.edge_id, st_startpoint(e.geom)::point, st_pointn(e.geom, 2)::point from added as e
            union all
            select e.target, e.edge_id, st_endpoint(e.geom)::point, st_pointn(e.geom, -2)::point from added as e
            order by 1, 2
        ) as b (vertex_id, edge_id, at, next_at)
        group by b.vertex_id
        on conflict (vertex_id) do update set edge_ids = j.edge_ids || excluded.edge_ids, bearings = j.bearings || excluded.bearings
    $sql$;
    return null;
end
$$;

comment on function core.tg_road_edges__add_to_junctions() is
'Statement trigger on core.road_edges: add both ends of new edges to core.road_junctions.';
