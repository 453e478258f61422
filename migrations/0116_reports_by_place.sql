-- migration: post no-transaction
-- People's reports are now looked up by place, in crime_key_reported_in.
drop index concurrently if exists core.crime_key_reported;
