-- migration: pre no-transaction
-- Only users' reports are looked up by their time of publication, so police data need not be in that index.

drop index concurrently if exists core.crime_key_reported;
create index concurrently if not exists crime_key_reported on core.crime_key (published_at) where source = 'people';
drop index concurrently if exists core.crime_key_published;
