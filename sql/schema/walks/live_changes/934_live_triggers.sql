-- Triggers fill core.live_changes, so that gateways also notice a DBA's statements and repairs. They must cover all that
-- can shorten the results of live.share_leases and live.watcher_leases. core.live_history lists their tables.
create or replace trigger _700_note_live_change
after delete or update of journey_id, user_id, ended_at, erasing_since on core.journeys
for each row execute function live.tg_walks__note_change();

create or replace trigger _700_note_live_change
after insert or update of journey_id, ended_at, reason on core.watches
for each row when (new.ended_at is not null) execute function live.tg_walks__note_change();

create or replace trigger _700_note_live_change
after delete or update of share_id, journey_id, expires_at, revoked_at on core.journey_shares
for each row execute function live.tg_walks__note_change();

create or replace trigger _700_note_live_change
after insert or update on core.journey_events
for each row when (new.event in ('state', 'eta')) execute function live.tg_walks__note_change();

-- These columns decide core.shown_alert. A new alert is in its countdown, and so is not shown yet.
create or replace trigger _700_note_live_change
after update of journey_id, state, cause, is_silent, shown_ended_at on core.alerts
for each row when (new.journey_id is not null) execute function live.tg_walks__note_change();

create or replace trigger _700_note_live_change
after insert on core.inbox_entries referencing new table as new_rows
for each statement execute function live.tg_inbox_entries__note_change();

create or replace trigger _700_note_live_change
after delete on core.live_changes referencing old table as old_rows
for each statement execute function live.tg_live_changes__note_deletion();

-- A walker's own devices ask again after these changes and after each entry of her inbox. None of them may depend on a
-- hidden alert. They do not show the estimated arrival.
create or replace trigger _710_note_walkers_change
after insert on core.journey_events
for each row when (new.reason is distinct from 'estimate') execute function live.tg_walkers__note_change();

create or replace trigger _710_note_walkers_change
after insert or delete or update of name, address, state, priority on core.contacts
for each row execute function live.tg_walkers__note_change();

create or replace trigger _710_note_walkers_change
after insert or update of expires_at, revoked_at on core.journey_shares
for each row execute function live.tg_walkers__note_change();

create or replace trigger _710_note_walkers_change
after update of erasing_since on core.journeys
for each row execute function live.tg_walkers__note_change();

create or replace trigger _720_publish
after insert or update of state, cause on core.alerts
for each row when (
    new.journey_id is not null and new.state in ('countdown', 'active')
    and new.shown_ended_at is null and not new.is_silent and not new.is_drill
) execute function core.tg_alerts__publish();

-- Fire also under session_replication_role = replica.
alter table core.journeys enable always trigger _700_note_live_change;
alter table core.watches enable always trigger _700_note_live_change;
alter table core.journey_shares enable always trigger _700_note_live_change;
alter table core.journey_events enable always trigger _700_note_live_change;
alter table core.alerts enable always trigger _700_note_live_change;
alter table core.inbox_entries enable always trigger _700_note_live_change;
alter table core.live_changes enable always trigger _700_note_live_change;
