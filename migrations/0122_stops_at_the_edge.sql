-- migration: pre

alter table core.watches
add column if not exists halfway_since timestamptz,
add column if not exists halfway_at geometry (point, 4326);
alter table core.watches alter column halfway_at set statistics 0;
