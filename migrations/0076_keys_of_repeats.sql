-- migration: pre
alter table core.endpoints
add column if not exists needs_key boolean not null default false,
add column if not exists replayed_by text;
