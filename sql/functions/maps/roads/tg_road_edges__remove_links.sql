create or replace function core.tg_road_edges__remove_links() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- Use EXECUTE so that the statement is planned each time, because it may delete one edge or a million.
    execute 'delete from core.road_links as l using removed as r where l.edge_id = r.edge_id';
    execute 'delete from core.lamp_lit_edges as l using removed as r where l.edge_id = r.edge_id';
    return null;
end
$$;

comment on function core.tg_road_edges__remove_links() is
'Statement trigger on core.road_edges: delete the links of deleted edges, and their rows of core.lamp_lit_edges.';
