-- migration: pre
-- A pending change names its crime, because the name decides how exactly the crime is shown.

alter table core.crime_changes
add column if not exists published_category text not null default '';
