-- Decisions are recorded as they are made. Alerts and watches change with every position and message, so their state is
-- read from their tables instead, and only their ends and deletions are recorded.
create or replace view core.carried_tables as
select t.* from (
    values
    (1, 'decisions', null, null, null),
    (1, 'erasures', 'all', 'coalesce(finished_at > $1, true)', null),
    (2, 'users', 'all', null, null),
    (2, 'deleted_accounts', null, 'true', null),
    (2, 'access_notices', 'all', null, null),
    (2, 'alert_settings', 'all', null, null),
    (2, 'api_keys', 'insert or delete or update of revoked_at', null, null),
    (2, 'contacts', 'all', null, null),
    (3, 'contact_consents', 'all', null, null),
    (3, 'contact_links', 'all', null, null),
    (3, 'contact_messengers', 'all', null, null),
    (2, 'incident_reports', 'all', null, null),
    (2, 'notification_endpoints', 'all', null, null),
    (2, 'saved_places', 'all', null, null),
    (2, 'trackers', 'insert or delete or update of digest, revoked_at, confirmed_sos_id', null, null),
    (2, 'retention_choice', 'update', null, null),
    (2, 'partition_archives', 'delete', 'true', '{restored_at,restored_as}'::text[]),
    (2, 'inboxes', null, 'true', null),
    (2, 'outbound_messages', null, 'coalesce(sent_at, not_after, created_at) > $1', null),
    (4, 'journeys', 'end: ended_at', 'journey_id = any($3)', null),
    (5, 'removed_journeys', 'insert', null, null),
    (5, 'watches', 'end: ended_at, state, reason, state_since, is_alarm_due, next_look_at', 'journey_id = any($3)', null),
    (5, 'journey_points', null, 'journey_id = any($3)', null),
    (5, 'journey_events', null, 'journey_id = any($3)', null),
    (5, 'journey_shares', 'update of revoked_at', 'journey_id = any($3)', null),
    (5, 'live_positions', null, 'journey_id = any($3)', null),
    (5, 'check_in_links', 'delete', 'journey_id = any($3)', null),
    (5, 'geofences', 'delete', 'journey_id = any($3)', null),
    (6, 'alerts', 'end: ended_at, state, shown_state, shown_ended_at', 'alert_id = any($2)', null),
    (7, 'alert_aliases', null, 'alert_id = any($2)', null),
    (7, 'alert_chains', null, 'alert_id = any($2)', null),
    (7, 'alert_deliveries', null, 'alert_id = any($2)', null),
    (7, 'alert_events', null, 'alert_id = any($2)', null),
    (7, 'alert_positions', null, 'alert_id = any($2)', null),
    (7, 'alert_recipients', 'delete', 'alert_id = any($2)', null),
    (7, 'inbox_entries', null, 'alert_id = any($2) or told_at > $1', null),
    (7, 'owed_messages', 'delete', 'alert_id = any($2)', null),
    (8, 'alert_links', null, 'alert_id = any($2)', null),
    (8, 'delivery_providers', 'delete', 'delivery_id in (select d.delivery_id from core.alert_deliveries as d where d.alert_id = any($2))', null)
) as t (step, table_name, recorded, state, omitted);
comment on view core.carried_tables is 'The tables of schema core whose later changes outlive a restore.';
comment on column core.carried_tables.step is 'The order in which the tables are written, so that foreign keys hold.';
comment on column core.carried_tables.table_name is 'The table.';
comment on column core.carried_tables.recorded is 'What core.decisions records: "all", the events of a trigger, or the columns after "end:" when ended_at is set.';
comment on column core.carried_tables.state is 'The rows that are read from the table itself. $1 is the restored time, $2 the ids of the alerts and $3 those of the walks.';
comment on column core.carried_tables.omitted is 'The columns that describe only the database from which they are read.';

do $$
declare
    -- The platform's functions set a search_path that ends in pg_temp, and the saferoute commands set application_name.
    -- A statement with neither setting counts as manual.
    v_is_ours constant text := $q$(current_setting('search_path') like '%pg_temp' or current_setting('application_name') like 'saferoute %')$q$;
    v_create constant text := 'create or replace trigger %s after %s on %s for each %s when (%s) execute function ops.%s(%s)';
    v_table record;
begin
    for v_table in
        select c.oid::regclass as relation, c.relkind, t.recorded, substring(t.recorded from '^end: (.*)') as end_columns,
            (select array_agg(a.attname order by a.attnum) from pg_attribute as a where a.attrelid = c.oid and a.attnum = any(k.conkey)) as key_columns
        from core.carried_tables as t
        inner join pg_class as c on c.oid = ('core.' || t.table_name)::regclass
        inner join pg_constraint as k on k.conrelid = c.oid and k.contype = 'p'
    loop
        execute format(v_create, '_800_note_deletion', 'delete or truncate', v_table.relation, 'statement', 'not ' || v_is_ours, 'tg_carried__note', '');
        -- A row trigger would be cloned to every partition.
        execute format(
            v_create, '_800_note_update', 'update', v_table.relation, case v_table.relkind when 'p' then 'statement' else 'row' end,
            'not ' || v_is_ours, 'tg_carried__note', ''
        );
        continue when v_table.recorded is null;
        execute format(
            v_create, '_800_record',
            case when v_table.recorded = 'all' then 'insert or update or delete' when v_table.end_columns is null then v_table.recorded else 'update of ended_at' end,
            v_table.relation, 'row', v_is_ours || case when v_table.end_columns is null then '' else ' and old.ended_at is distinct from new.ended_at' end,
            'tg_carried__record', format('%L, ''{%s}''', v_table.key_columns, v_table.end_columns)
        );
    end loop;
end
$$;
