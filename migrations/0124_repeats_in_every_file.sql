-- migration: post
-- The rows of one incident now count once in every file.
-- squawk-ignore-file ban-drop-column
alter table core.crime_files drop column if exists merges_repeats;
