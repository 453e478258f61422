-- migration: pre
-- The API must know which calls ask for help, so that their URL cannot stop them.
alter table core.endpoints add column if not exists help_arguments jsonb;
