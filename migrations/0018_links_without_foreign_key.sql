-- migration: post
-- A trigger on core.road_edges removes the links.

-- squawk-ignore ban-drop-constraint
alter table core.road_links drop constraint if exists road_links_edge_id_fkey;
