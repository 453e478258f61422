-- migration: pre
alter table if exists core.self_test add column if not exists outage tstzrange;
