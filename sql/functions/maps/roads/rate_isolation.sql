create or replace function core.rate_isolation(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform 'PRAGMA:TABLE: edge_batch (like core.road_edges)';
    perform core.stage_stored_map(p_city_id);
    perform core.mark_isolation(p_city_id);
    update core.road_edges as e
    set isolation = b.isolation, isolation_reason = b.isolation_reason, has_shops = b.has_shops
    from edge_batch as b
    where b.edge_id = e.edge_id and (b.isolation > 0 or b.has_shops);
end
$$;

comment on function core.rate_isolation(integer) is
'Apply core.mark_isolation to the stored edges of a city that have not been rated. Migration 0028 calls it.';
