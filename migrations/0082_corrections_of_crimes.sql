-- migration: pre
-- An import records its options, whether a rejected row is still the publisher's newest, and how old a covered area is.

alter table if exists core.crime_loads add column if not exists options jsonb;
alter table if exists core.crime_rejects add column if not exists standing text;
alter table if exists core.crime_coverage add column if not exists crimes_since_area bigint not null default 0;
