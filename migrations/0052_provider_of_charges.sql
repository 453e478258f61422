-- migration: pre
-- A message can go through one of several providers, so its cost says which.

alter table if exists core.alert_charges add column if not exists provider text;
