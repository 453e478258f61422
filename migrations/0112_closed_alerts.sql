-- migration: pre
-- A contact's close is a stage of an alert's life cycle.
alter table core.alerts add column if not exists provisional_until timestamptz;
