-- migration: pre
-- A correction of a clock belongs to one device, and the numbers within positions are compared with her codes too.
-- So are digits in groups, and a number that she repeats counts once.

alter table if exists core.phone_clocks
add column if not exists device_id uuid,
add column if not exists newest_at timestamptz,
add column if not exists is_proven boolean not null default false;

alter table core.alert_settings
add column if not exists compared_parts integer not null default 0,
add column if not exists compared_groupings integer not null default 0,
add column if not exists compared_digests bytea[] not null default '{}';
