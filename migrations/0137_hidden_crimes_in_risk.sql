-- migration: pre
-- A rule can let the crimes that it hides add to the risk.
alter table if exists core.crime_precision add column if not exists is_in_risk boolean not null default false;
