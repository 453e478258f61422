create or replace function core.restore_alarms(p_saved jsonb) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_saved_at constant timestamptz := p_saved ->> 'saved_at';
    v_ids jsonb := p_saved -> 'ids';
    v_table record;
    v_rows text;
    v_same text;
    v_alerts bigint;
    v_watches bigint;
begin
    if exists (select from core.alert_events as e where e.at > v_saved_at)
        or exists (select from core.watches as w where greatest(w.state_since, w.checked_in_at) > v_saved_at)
    then
        raise warning 'The saved alerts and watches were not applied, because this database has newer ones.';
        return;
    end if;
    begin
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
                where c.conrelid = v_table.relation and c.contype in ('p', 'u')
                group by c.oid
            loop
                execute format('delete from %s as t using %s as k where %s', v_table.relation, v_rows, v_same) using p_saved;
            end loop;
            execute format('insert into %s %s', v_table.relation, v_rows) using p_saved;
        end loop;
    exception when data_exception or integrity_constraint_violation then
        raise warning 'Could not apply the saved alerts and watches, so they went back to the restored time: %', sqlerrm;
        v_ids := null;
    end;

    select count(*) into v_alerts from core.alerts as a
    where a.ended_at is null and a.user_id is distinct from core.self_test_user()
        and a.alert_id not in (select jsonb_array_elements_text(v_ids -> 'alerts')::uuid);
    select count(*) into v_watches from core.watches as w
    where w.ended_at is null and w.journey_id not in (select jsonb_array_elements_text(v_ids -> 'walks')::uuid);
    if v_alerts + v_watches > 0 then
        raise warning 'Some alarms went back to the restored time and may have ended since (open alerts: %, watches: %). Check `saferoute alerts list`.',
            v_alerts, v_watches;
    end if;
end
$$;

comment on function core.restore_alarms(jsonb) is
'Writes the rows of core.save_alarms into a restored database, before its API and workers start. It copies states that the life cycles have already produced, so it applies no event and sends no message. It warns of open alerts and watches that were not saved.';
