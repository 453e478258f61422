create or replace function core.restore_alarms(p_saved jsonb) returns uuid[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_saved_at constant timestamptz := p_saved ->> 'saved_at';
    v_ids constant jsonb := p_saved -> 'ids';
    v_table record;
    v_rows text;
    v_same text;
begin
    if exists (select from core.alert_events as e where e.at > v_saved_at)
        or exists (select from core.watches as w where greatest(w.state_since, w.checked_in_at) > v_saved_at)
    then
        raise warning 'The saved alerts and watches were not applied, because this database has newer ones.';
        return null;
    end if;
    for v_table in
        select t.*, format('core.%I', t.table_name)::regclass as relation
        from core.alarm_tables() as t
        where p_saved -> 'tables' ? t.table_name
        order by t.step
    loop
        v_rows := format(
            '(select k.* from jsonb_populate_recordset(null::%s, $1 #> array[''tables'', %L]) as k where %s)',
            v_table.relation, v_table.table_name, coalesce(v_table.admits, 'true')
        );
        if v_table.is_replaced then
            execute format('delete from %s where %I = any($1)', v_table.relation, v_table.key_column)
            using array(select jsonb_array_elements_text(v_ids -> v_table.id_set)::uuid);
        end if;
        -- A saved row takes the place of every restored row with which it shares a unique key.
        for v_same in
            select string_agg(format('t.%1$I = k.%1$I', a.attname), ' and ')
            from pg_catalog.pg_constraint as c
            inner join pg_catalog.pg_attribute as a on a.attrelid = c.conrelid and a.attnum = any(c.conkey)
            where c.conrelid = v_table.relation and c.contype = 'u'
            group by c.oid
        loop
            execute format('delete from %s as t using %s as k where %s', v_table.relation, v_rows, v_same) using p_saved;
        end loop;
        -- Deleting a row with the same primary key would also delete its children, which may not have been saved.
        execute (
            select format(
                'insert into %s %s on conflict on constraint %I do update set %s',
                v_table.relation, v_rows, c.conname, string_agg(format('%1$I = excluded.%1$I', a.attname), ', ')
            )
            from pg_catalog.pg_constraint as c
            inner join pg_catalog.pg_attribute as a on a.attrelid = c.conrelid and a.attnum > 0 and not a.attisdropped
            where c.conrelid = v_table.relation and c.contype = 'p'
            group by c.conname
        ) using p_saved;
    end loop;
    return array(
        select (a ->> 'alert_id')::uuid from jsonb_array_elements(p_saved #> '{tables,alerts}') as a
        union all
        select (w ->> 'journey_id')::uuid from jsonb_array_elements(p_saved #> '{tables,watches}') as w
    );
exception when data_exception or integrity_constraint_violation then
    raise warning 'Could not apply the saved alerts and watches. Those that began after the restored time are lost: %', sqlerrm;
    return '{}';
end
$$;

comment on function core.restore_alarms(jsonb) is
'Writes the rows of core.save_alarms into a restored database, before its API and workers start. It copies states that the life cycles have already produced, so it applies no event and sends no message. Returns the ids of the alerts and watches that it wrote, or null if the database has newer ones.';
