create or replace function core.save_alarms(p_since timestamptz) returns jsonb
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_ids jsonb;
    v_table record;
    v_columns text;
    v_rows jsonb;
    v_tables jsonb := '{}';
begin
    v_ids := core.alarm_ids(p_since);
    for v_table in select t.* from core.alarm_tables() as t loop
        begin
            -- Geometries are saved as text, because their JSON form rounds coordinates.
            select string_agg(format(case when a.atttypid = 'geometry'::regtype then '%I::text' else '%I' end, a.attname), ', ')
            into v_columns
            from pg_catalog.pg_attribute as a
            where a.attrelid = format('core.%I', v_table.table_name)::regclass and a.attnum > 0 and not a.attisdropped;
            execute format(
                'select coalesce(jsonb_agg(r), ''[]'') from (select %s from %s as t where t.%I = any($1)) as r',
                v_columns, coalesce(v_table.source, format('core.%I', v_table.table_name)), v_table.key_column
            ) into v_rows using array(select jsonb_array_elements_text(v_ids -> v_table.id_set)::uuid);
            v_tables := v_tables || jsonb_build_object(v_table.table_name, v_rows);
        exception when undefined_table or undefined_column or undefined_function then
            raise warning 'Could not read core.%, so its newer rows are lost, even for open alerts and watches: %', v_table.table_name, sqlerrm;
        end;
    end loop;
    return jsonb_build_object(
        -- A replica can be behind the WAL archive.
        'saved_at', coalesce(case when pg_is_in_recovery() then pg_last_xact_replay_timestamp() end, clock_timestamp()),
        'ids', v_ids, 'tables', v_tables
    );
exception when others then
    raise warning 'Could not save the alerts and watches. Those that began after the restored time will be lost: %', sqlerrm;
    return null;
end
$$;

comment on function core.save_alarms(timestamptz) is
'Returns the rows of core.alarm_tables for core.restore_alarms, or null if it cannot read them. Errors become warnings, because the damage that calls for a restore must not prevent it.';
