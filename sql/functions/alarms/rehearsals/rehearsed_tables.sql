create or replace function core.rehearsed_tables() returns regclass[]
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select '{
    contacts, alerts, alert_chains, alert_events, alert_recipients, owed_messages, alert_deliveries, alert_links,
    alert_charges, inboxes, inbox_entries, live_changes, decisions, outbound_turns
}'::text[]::regclass[]
$$;

comment on function core.rehearsed_tables() is 'Returns the tables that a rehearsal writes before it is rolled back.';
