-- migration: pre
-- A running watch keeps its checks. Its deadline, if it has one, counts as the walker's own.

alter table core.watches
add column if not exists is_deadline_estimated boolean not null default false,
add column if not exists is_deviation_named boolean not null default false,
add column if not exists is_still_after_named boolean not null default false,
add column if not exists shortest_stop interval;
