-- migration: pre
-- The lines of crimes tell a cut-off download from an edition that withdraws some.
alter table core.crime_key add column if not exists line_number bigint;
alter table core.crime_candidates add column if not exists stood_line bigint;
