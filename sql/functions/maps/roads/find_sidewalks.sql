create or replace function core.find_sidewalks(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform 'PRAGMA:TABLE: edge_batch (like core.road_edges)';
    perform core.stage_stored_map(p_city_id);
    perform core.mark_sidewalks(p_city_id);
    update core.road_edges as e
    set is_sidewalk = b.is_sidewalk, sidewalk_of = b.sidewalk_of, is_lit = b.is_lit
    from edge_batch as b
    where b.edge_id = e.edge_id and b.is_sidewalk;
end
$$;

comment on function core.find_sidewalks(integer) is
'Apply core.mark_sidewalks to the stored edges of a city that have not been rated. Migration 0028 calls it.';
