-- migration: post
-- An import now limits its losses, so it no longer recognises a cut-off download by its lines.
-- squawk-ignore-file ban-drop-column
alter table core.crime_key drop column if exists line_number;
alter table core.crime_candidates drop column if exists stood_line;
