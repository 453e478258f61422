-- Row-level security for alerts. A walker sees their own alerts. A contact who was notified of an alert, in the app or
-- by link, sees that alert. The workers' role sees all alerts, and no app role is a member of it.
do $$
declare
    v_table text;
begin
    foreach v_table in array array[
        'alerts', 'alert_deliveries', 'alert_events', 'alert_links', 'alert_settings', 'inboxes', 'inbox_entries',
        'notification_endpoints', 'alert_aliases', 'alert_recipients', 'check_in_links', 'alert_positions',
        'failing_addresses'
    ] loop
        execute format('alter table core.%I enable row level security', v_table);
        execute format('drop policy if exists own_rows on core.%I', v_table);
        execute format(
            'create policy own_rows on core.%I to saferoute_api using (user_id = (select core.current_user_id()))', v_table
        );
        execute format('drop policy if exists every_row on core.%I', v_table);
        execute format('create policy every_row on core.%I to saferoute_tasks using (true)', v_table);
    end loop;
    -- Workers also read everybody's walks and contacts, for sweeps and reports.
    foreach v_table in array array['contacts', 'journeys', 'journey_points'] loop
        execute format('drop policy if exists every_row on core.%I', v_table);
        execute format('create policy every_row on core.%I for select to saferoute_tasks using (true)', v_table);
    end loop;
    foreach v_table in array array['alerts', 'alert_deliveries', 'alert_events', 'alert_positions'] loop
        execute format('drop policy if exists opened on core.%I', v_table);
        execute format(
            'create policy opened on core.%I to saferoute_api using (alert_id = (select core.opened_alert_id()))', v_table
        );
    end loop;
end
$$;
-- While an alert is open, its contacts also see its walk, because they must know where the walker is now.
drop policy if exists opened on core.journeys;
create policy opened on core.journeys for select to saferoute_api
using (journey_id = (select core.opened_journey_id()));
drop policy if exists opened on core.journey_points;
create policy opened on core.journey_points for select to saferoute_api
using (journey_id = (select core.opened_journey_id()));

-- When a contact views an alert, let core.has_consent read the contacts of that alert's walker.
drop policy if exists opened on core.contacts;
create policy opened on core.contacts for select to saferoute_api
using (user_id = (select core.opened_walker_id()));
drop policy if exists opened on core.alert_recipients;
create policy opened on core.alert_recipients for select to saferoute_api
using (alert_id = (select core.opened_alert_id()));
drop policy if exists helped on core.alert_recipients;
create policy helped on core.alert_recipients for update to saferoute_api
using (alert_id = (select core.opened_alert_id()));
-- When a contact accepts or withdraws, let the API also update their rows in the alerts' snapshots of contacts. A row
-- belongs to the caller if it has their invitation link or their account. It also does if it has the same walker and
-- address as the contact to whom the caller's link was sent.
drop policy if exists answered on core.alert_recipients;
create policy answered on core.alert_recipients to saferoute_api
using (
    (select core.shown_link()) = any(link_digests)
    or contact_user_id = (select core.current_user_id())
    or (user_id, address) in (
        select
            c.user_id,
            c.address
        from core.contacts as c
        where c.contact_id = (select core.linked_contact_id())
    )
);
drop policy if exists watched on core.alert_recipients;
create policy watched on core.alert_recipients for select to saferoute_live using (true);

alter table core.alert_chains enable row level security;
drop policy if exists of_alerts on core.alert_chains;
create policy of_alerts on core.alert_chains to saferoute_api, saferoute_tasks
using (exists (
    select from core.alerts as a
    where a.alert_id = alert_chains.alert_id
));

alter table core.owed_messages enable row level security;
drop policy if exists of_alerts on core.owed_messages;
create policy of_alerts on core.owed_messages to saferoute_api
using (exists (
    select from core.alerts as a
    where a.alert_id = owed_messages.alert_id
));
drop policy if exists every_row on core.owed_messages;
create policy every_row on core.owed_messages to saferoute_tasks using (true);

-- The ingest role adds positions to open alerts, and to those that can still be reopened.
drop policy if exists followed on core.alerts;
create policy followed on core.alerts for select to saferoute_ingest
using (core.is_unsettled(ended_at, provisional_until));
drop policy if exists followed on core.alert_positions;
create policy followed on core.alert_positions for insert to saferoute_ingest with check (true);
-- It compares late positions with the newest one of those alerts (core.is_queue).
drop policy if exists compared on core.alert_positions;
create policy compared on core.alert_positions for select to saferoute_ingest
using ((
    select true from core.alerts as a
    where a.alert_id = alert_positions.alert_id
));

drop policy if exists by_link on core.check_in_links;
create policy by_link on core.check_in_links for select to saferoute_api
using (digest = (select decode(nullif(current_setting('request.check_in_link', true), ''), 'hex')));
drop policy if exists warned on core.users;
create policy warned on core.users for select to saferoute_tasks using (true);

drop policy if exists asked on core.alert_aliases;
create policy asked on core.alert_aliases for select to saferoute_api
using (alias_id = (select nullif(current_setting('request.alert_id', true), '')::uuid));

drop policy if exists by_link on core.alert_links;
create policy by_link on core.alert_links for select to saferoute_api
using (digest = (select core.shown_alert_link()));

-- A walker's SOS may add entries about that walker to the inboxes of their own contacts.
drop policy if exists of_contacts on core.inboxes;
create policy of_contacts on core.inboxes to saferoute_api
using (user_id in (
    select c.contact_user_id from core.contacts as c
    where c.user_id = (select core.current_user_id())
    union all
    select h.contact_user_id from core.alert_recipients as h
    where h.user_id = (select core.current_user_id())
));
drop policy if exists told_by_walker on core.inbox_entries;
create policy told_by_walker on core.inbox_entries for insert to saferoute_api
with check (walker_id = (select core.current_user_id()));
drop policy if exists of_contacts on core.notification_endpoints;
create policy of_contacts on core.notification_endpoints for select to saferoute_api
using (user_id in (
    select c.contact_user_id from core.contacts as c
    where c.user_id = (select core.current_user_id())
    union all
    select h.contact_user_id from core.alert_recipients as h
    where h.user_id = (select core.current_user_id())
));

drop policy if exists watched on core.inboxes;
create policy watched on core.inboxes for select to saferoute_live using (true);
drop policy if exists watched on core.inbox_entries;
create policy watched on core.inbox_entries for select to saferoute_live using (true);
