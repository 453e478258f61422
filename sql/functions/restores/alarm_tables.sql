create or replace function core.alarm_tables()
returns table (step integer, table_name text, key_column text, id_set text, is_replaced boolean, source text, admits text)
language sql immutable parallel safe security invoker
as $$
values
-- An account is only added here, and takes an address only from an erased one. core.carry_over updates the others.
(
    1, 'users', 'user_id', 'accounts', false, null,
    'not exists (select from core.users as u where u.user_id = k.user_id or (u.phone = k.phone or u.email = k.email)
        and not exists (select from core.erasures as e where e.user_digest = core.user_digest(u.user_id)))'
),
(1, 'deleted_accounts', 'person_id', 'walkers', false, null, null),
(1, 'access_notices', 'user_id', 'walkers', true, null, null),
(1, 'notification_endpoints', 'user_id', 'accounts', false, null, null),
(1, 'alert_settings', 'user_id', 'walkers', false, null, null),
(1, 'saved_places', 'user_id', 'walkers', false, null, null),
(1, 'trackers', 'user_id', 'walkers', false, null, null),
(1, 'contacts', 'user_id', 'walkers', false, null, null),
(2, 'contact_links', 'contact_id', 'contacts', true, null, null),
(2, 'contact_messengers', 'contact_id', 'contacts', true, null, null),
(1, 'outbound_messages', 'user_id', 'walkers', false, '(select * from core.outbound_messages where created_at > now() - interval ''1 day'')', null),
(
    1, 'journeys', 'journey_id', 'walks', false, null,
    'not exists (select from core.removed_journeys as r where r.journey_id = k.journey_id)'
),
(
    2, 'journey_points', 'journey_id', 'walks', false,
    '(select p.* from core.journeys as j, unnest(core.recent_points(j, ''infinity'', true)) as p where j.journey_id = any($1))',
    '(select range_agg(tstzrange(p.lower_bound, p.upper_bound)) from core.periods(''core.journey_points'') as p) @> k.recorded_at'
),
(2, 'live_positions', 'journey_id', 'walks', true, null, null),
(2, 'watches', 'journey_id', 'walks', false, null, null),
(2, 'journey_events', 'journey_id', 'walks', false, null, null),
(2, 'journey_shares', 'journey_id', 'walks', false, null, null),
(2, 'check_in_links', 'journey_id', 'walks', false, null, null),
(2, 'geofences', 'journey_id', 'walks', true, null, null),
(1, 'alerts', 'alert_id', 'alerts', false, null, null),
(2, 'alert_aliases', 'alert_id', 'alerts', false, null, null),
(2, 'alert_chains', 'alert_id', 'alerts', false, null, null),
(2, 'alert_events', 'alert_id', 'alerts', true, null, null),
(2, 'alert_positions', 'alert_id', 'alerts', true, null, null),
(2, 'held_contacts', 'alert_id', 'alerts', true, null, null),
(2, 'owed_messages', 'alert_id', 'alerts', true, null, null),
(2, 'inbox_entries', 'alert_id', 'alerts', true, null, null),
(2, 'alert_deliveries', 'alert_id', 'alerts', true, null, null),
(3, 'alert_links', 'alert_id', 'alerts', true, null, 'k.delivery_id in (select d.delivery_id from core.alert_deliveries as d)'),
(3, 'delivery_providers', 'delivery_id', 'deliveries', true, null, null)
$$;

comment on function core.alarm_tables() is
'Lists the tables of schema core that an alert or watch needs to go on after a restore. They are written in the order of step. The saved rows are those whose key_column is in id_set (see core.alarm_ids). source, if any, is read instead of the table. If is_replaced, the saved rows replace all restored rows of those ids. Otherwise restored rows stay, because a restore is usually meant to undo a deletion. admits is a condition that a saved row k must meet in the restored database.';
