create or replace function core.closed_gate(
    p_city core.cities, p_position geometry, p_edge_id bigint, p_when core.time_window, p_needs_fence boolean,
    out edge_id bigint, out fraction float8, out distance_m float8, out component integer, out at_m geometry, out obstacle text
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set enable_seqscan = 'off'
set jit = 'off'
as $$
begin
    perform from core.map_features as f
    where f.min_zoom >= 14 and f.layer = 'buildings' and st_dwithin(f.geom, st_transform(p_position, 3857), 0.3);
    if not found then
        return;
    end if;
    with recursive reached (id, is_closed, share, joint) as (
        select p_edge_id, true, null::float8, null::geometry
        union
        -- Stop half a metre short of the gate, which may be closed itself.
        select n.edge_id, core.is_closed_edge(n.edge_id, p_when),
            abs((n.target = v.vertex_id)::integer - 0.5 / greatest(n.length_m, 1))::float8, v.joint
        from reached as r
        inner join core.road_edges as e on e.edge_id = r.id
        cross join lateral (values (e.source, st_startpoint(e.geom)), (e.target, st_endpoint(e.geom))) as v (vertex_id, joint)
        inner join core.road_edges as n on n.geom && v.joint and v.vertex_id in (n.source, n.target)
        where r.is_closed and (n.privacy is null or n.is_for_customers)
            and core.metres_apart(p_position, v.joint) < 1000
    )

    select r.id, r.share, core.metres_apart(p_position, r.joint), e.component, st_transform(r.joint, p_city.utm_srid), 'closed'
    into edge_id, fraction, distance_m, component, at_m, obstacle
    from (select * from reached limit 200) as r
    inner join core.road_edges as e on e.edge_id = r.id
    where not r.is_closed and e.level = 0 and (not p_needs_fence and core.metres_apart(p_position, r.joint) < 300 or exists (
        select from core.barriers as b
        where b.city_id = p_city.city_id and b.kind = 'fence' and b.line_m && st_expand(st_transform(r.joint, p_city.utm_srid), 30)))
    order by 3, 1
    limit 1;
end
$$;

comment on function core.closed_gate(core.cities, geometry, bigint, core.time_window, boolean) is
'Like core.nearest_street, but for a building whose way p_edge_id is closed. Follows the closed ways for up to 300 m, or 1 km to a fence, and returns the nearest point at which an open way meets them. Returns nulls if there is none, or no building. With p_needs_fence, the point must be at a fence.';
grant execute on function core.closed_gate(core.cities, geometry, bigint, core.time_window, boolean) to saferoute_api;
