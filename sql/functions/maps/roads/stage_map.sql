create or replace function core.stage_map() returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set client_min_messages = warning
as $$
begin
    drop table if exists pg_temp.new_edges, pg_temp.edge_batch, pg_temp.new_surroundings, pg_temp.traffic_objects,
        pg_temp.street_lamps, pg_temp.lit_edges, pg_temp.public_streets, pg_temp.open_land, pg_temp.peopled_cells;
    -- The import fills these four. A lamp of the map has no feature_id.
    create temporary table new_edges (like core.road_edges including defaults) on commit drop;
    create temporary table new_surroundings (kind text, name text, is_lit boolean, lamp_hours text, geom geometry) on commit drop;
    create temporary table traffic_objects (kind text, name text, geom geometry) on commit drop;
    create temporary table street_lamps (feature_id bigint, level smallint, geom geometry) on commit drop;
    -- core.match_lamps fills this one.
    create temporary table lit_edges (edge_id bigint) on commit drop;
    -- core.survey_map fills these three. "line" is "geom" scaled to metres.
    create temporary table public_streets (name text, is_lit boolean, level smallint, geom geometry, line geometry, lamp_hours text)
    on commit drop;
    create temporary table open_land (kind text, geom geometry) on commit drop;
    create temporary table peopled_cells (layer text, y integer, xs int4multirange) on commit drop;
    -- These are the edges that are being rated.
    create temporary table edge_batch (like core.road_edges) on commit drop;
end
$$;

comment on function core.stage_map() is
'Create the empty temporary tables in which a map is rated before it is stored. Changing an edge there writes no WAL and no spatial index.';
