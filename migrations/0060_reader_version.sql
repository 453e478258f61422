-- migration: pre
-- A city records which version of the importer read its map. The next import of a map fills the column.

alter table core.cities add column if not exists reader_version smallint;
