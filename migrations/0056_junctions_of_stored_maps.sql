-- migration: data slow
-- also applied as sha256:c11d24579ad6f18f53f6ae877e3d2ca842b9096e9b57605e7772ee2f64c93511
-- Fill core.road_junctions for the stored maps. Imports wait until this commits. Walks are found meanwhile.

select pg_advisory_xact_lock(hashtext('saferoute import'));

insert into core.road_junctions (vertex_id, edge_ids, bearings)
select
    b.vertex_id,
    array_agg(b.edge_id) as edge_ids,
    array_agg(core.bearing(b.place, b.next_at)) as bearings
from (
    select
        e.source as vertex_id,
        e.edge_id,
        st_startpoint(e.geom)::point as place,
        st_pointn(e.geom, 2)::point as next_at
    from core.road_edges as e
    union all
    select
        e.target as vertex_id,
        e.edge_id,
        st_endpoint(e.geom)::point as place,
        st_pointn(e.geom, -2)::point as next_at
    from core.road_edges as e
    order by vertex_id, edge_id
) as b
group by b.vertex_id
on conflict (vertex_id) do nothing;
analyze core.road_junctions;
