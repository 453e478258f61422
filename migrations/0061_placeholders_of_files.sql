-- migration: pre
-- The changes of a feed are read with the placeholder points that its last whole import found.
alter table if exists core.crime_files add column if not exists placeholders jsonb;
