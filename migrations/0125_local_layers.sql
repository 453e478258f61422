-- migration: pre
-- A city can have layers of closures, lamps and help points.

alter table core.cities add column if not exists layers_changed_at timestamptz;

alter table if exists core.road_closures add column if not exists feature_id bigint;
