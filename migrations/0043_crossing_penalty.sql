-- migration: pre
-- Crossings get a penalty of their own, which grows with the risk. The next import of a map fills it.

alter table core.road_edges add column if not exists crossing_share real not null default 0;

alter table core.road_links add column if not exists crossing_penalty real not null default 0;
