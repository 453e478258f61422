-- migration: data no-transaction
-- With these indexes, calls skip a walker's earlier walks, and monitoring skips old alerts.

drop index concurrently if exists core.watches_user_ended;
create index concurrently if not exists watches_user_ended on core.watches (user_id, ended_at);

drop index concurrently if exists core.journey_events_user_journey;
create index concurrently if not exists journey_events_user_journey on core.journey_events (user_id, journey_id);

drop index concurrently if exists core.journey_shares_user_expiry;
create index concurrently if not exists journey_shares_user_expiry on core.journey_shares (user_id, expires_at);

drop index concurrently if exists core.geofences_user_journey;
create index concurrently if not exists geofences_user_journey on core.geofences (user_id, journey_id);

drop index concurrently if exists core.watches_alerted;
create index concurrently if not exists watches_alerted on core.watches (user_id) where alert_id is not null;

drop index concurrently if exists core.alerts_recent;
create index concurrently if not exists alerts_recent on core.alerts ((coalesce(ended_at, 'infinity')));

drop index concurrently if exists core.alert_deliveries_recent;
create index concurrently if not exists alert_deliveries_recent on core.alert_deliveries (queued_at);

-- The planner needs statistics of the new expression.
analyze core.alerts;
