create or replace function core.lift_between(p_from_edge bigint, p_vertex_id bigint, p_to_edge bigint) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
begin
    return (
        select
            case
                when 'lift' in (a.conveyance, b.conveyance) then null  -- That way has its own instruction.
                when a.floor < b.floor then 'lift up'
                when a.floor > b.floor then 'lift down'
                when a.floor = b.floor then null
                when cardinality(j.edge_ids) = 2 then 'lift'
                -- She stays on her way, so the lift leads to one of the others.
                when a.osm_way_id = b.osm_way_id or a.is_sidewalk and a.sidewalk_of = b.sidewalk_of then null
                else 'lift'
            end
        from core.road_edges as a
        inner join core.road_edges as b on b.edge_id = p_to_edge
        inner join core.road_junctions as j on j.vertex_id = p_vertex_id
        where a.edge_id = p_from_edge
    );
end
$$;

comment on function core.lift_between(bigint, bigint, bigint) is
'Returns "lift up", "lift down" or "lift" if a walker takes the lift at a vertex to get from one edge to the next, '
'and null if she only passes its door.';
grant execute on function core.lift_between(bigint, bigint, bigint) to saferoute_api;
