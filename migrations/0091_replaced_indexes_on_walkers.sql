-- migration: post no-transaction
-- The indexes of the previous migration begin with the same column.

drop index concurrently if exists core.watches_user;
drop index concurrently if exists core.journey_events_user;
drop index concurrently if exists core.journey_shares_user;
drop index concurrently if exists core.geofences_user;
