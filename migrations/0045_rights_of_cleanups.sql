-- migration: post
-- ops.expire deletes expired rows as the owner, so the roles of the API and the workers no longer need to.

revoke delete on
core.alert_charges, core.alert_links, core.alert_positions, core.check_in_links, core.inbox_entries, core.live_positions,
core.message_counts, core.outbound_messages, core.reports, core.route_analyses
from saferoute_tasks;
revoke all on core.incident_reports from saferoute_tasks;
revoke delete on core.message_counts from saferoute_api, saferoute_auth;
revoke delete, select (message_id, created_at) on core.outbound_messages from saferoute_api, saferoute_auth;

-- The first release did not record which file created an object, so `migrate` cannot tell that these are obsolete.
drop policy if exists old_rows_are_found on core.outbound_messages;
drop policy if exists old_rows_are_removed on core.outbound_messages;
