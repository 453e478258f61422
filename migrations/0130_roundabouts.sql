-- migration: pre
alter table core.road_edges add column if not exists is_roundabout boolean not null default false;
