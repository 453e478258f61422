create or replace function core.tg_road_edges__keep_overview() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_edge_ids bigint[];
begin
    -- Use EXECUTE so that the statement is planned each time, because it may read one edge or a million.
    execute 'select array_agg(e.edge_id) from changed as e where e.highway = any(core.tile_highways(11))' into v_edge_ids;
    if tg_op = 'DELETE' then
        delete from core.overview_lines as o where o.edge_id in (select unnest(v_edge_ids));
    else
        perform core.add_overview_lines(v_edge_ids);
    end if;
    return null;
end
$$;

comment on function core.tg_road_edges__keep_overview() is
'Statement trigger on core.road_edges: add new main roads to core.overview_lines, and remove deleted ones.';
