-- migration: data no-transaction
-- Expiry finds its rows through these indexes, instead of reading their tables for each batch.

drop index concurrently if exists core.journeys_started;
create index concurrently if not exists journeys_started on core.journeys (started_at);

drop index concurrently if exists core.point_quarantine_received;
create index concurrently if not exists point_quarantine_received on core.point_quarantine (received_at);

drop index concurrently if exists core.trackers_revoked;
create index concurrently if not exists trackers_revoked on core.trackers (revoked_at) where revoked_at is not null;

drop index concurrently if exists core.alerts_expiry;
create index concurrently if not exists alerts_expiry on core.alerts (
    (case when user_id is not null then least(ended_at, nullif(shown_ended_at, '-infinity')) end)
);

drop index concurrently if exists core.counted_people_period;
create index concurrently if not exists counted_people_period on core.counted_people (period);

drop index concurrently if exists core.removed_journeys_erased;
create index concurrently if not exists removed_journeys_erased on core.removed_journeys (erased_at);

drop index concurrently if exists core.removed_journeys_removed;
create index concurrently if not exists removed_journeys_removed on core.removed_journeys (removed_at);
