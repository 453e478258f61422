create or replace function core.crossing_along_road(p_pieces core.walk_piece[], p_starts_m float8[])
returns core.road_crossing
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    v_last constant integer := cardinality(p_pieces);
    v_onto constant geometry := p_pieces[2].geom;
    v_off constant geometry := p_pieces[v_last - 1].geom;
    v_first_bearing constant float8 := core.bearing(st_startpoint(v_onto)::point, st_pointn(v_onto, 2)::point);
    v_last_bearing constant float8 := core.bearing(st_pointn(v_off, -2)::point, st_endpoint(v_off)::point);
begin
    -- She is told to cross at the last marked crossing on the way, or else where she leaves the road.
    perform from core.contact_at(p_pieces[1].edge_id, p_pieces[2].vertex_id) as a
    cross join core.contact_at(p_pieces[v_last].edge_id, p_pieces[v_last].vertex_id) as b
    where sind(a.side - v_first_bearing) * sind(b.side - v_last_bearing) < -0.5;
    if not found then
        return null;
    end if;
    return (
        select (p_starts_m[n.piece], c.road, 'uncounted')::core.road_crossing
        from generate_series(2, v_last) as n (piece)
        inner join core.road_junctions as j on j.vertex_id = (p_pieces[n.piece]).vertex_id
        cross join lateral unnest(j.edge_ids) as u (edge_id)
        cross join lateral core.contact_at(u.edge_id, j.vertex_id) as c
        where c.crossing <> 'forbidden' and c.road is not distinct from (p_pieces[least(n.piece, v_last - 1)]).name
        order by c.crossing = 'marked' desc, c.is_path desc, n.piece desc
        limit 1
    );
end
$$;

comment on function core.crossing_along_road(core.walk_piece[], float8[]) is
'Returns the best junction at which to cross a main road, or null if the walk leaves it on the side from which it '
'came. The first piece leads to the road, the last leads away, and the others follow it. p_starts_m holds their '
'distances along the walk.';
grant execute on function core.crossing_along_road(core.walk_piece[], float8[]) to saferoute_api;
