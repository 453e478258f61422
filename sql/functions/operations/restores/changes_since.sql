create or replace function core.changes_since(p_moment timestamptz) returns setof jsonb
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
set lock_timeout = '1s'
set jit = off
-- Rows must have the same JSON form as in ops.tg_carried__note.
set timezone = 'UTC'
set intervalstyle = 'postgres'
set bytea_output = 'hex'
set extra_float_digits = 1
as $$
declare
    -- A transaction commits a little after the time that it stores, and a last message is sent a little after the end.
    v_since constant timestamptz := p_moment - interval '1 hour';
    v_ended_by_hand constant text := $q$select row_key ->> %L from core.manual_rows where table_name = %L and noted_at > $1 and 'null' in (fields #> '{ended_at,0}', deleted_row -> 'ended_at')$q$;
    v_with_deleted constant text := $q$(
        table core.%1$I union all
        select k.* from core.deleted_rows(%1$L, %2$L) as m, jsonb_populate_record(null::core.%1$I, m.deleted_row) as k
        where not exists (select from core.%1$I as t where %3$s)
    )$q$;
    v_notes constant text := $q$ || jsonb_build_object('manual rows', (
        select jsonb_agg(m) from core.manual_rows as m where m.table_name = %L and m.row_key = %s and m.noted_at > $1
    ))$q$;
    v_noted jsonb;
    v_manual jsonb := '[]';
    v_batch jsonb;
    v_alerts uuid [];
    v_walks uuid [];
    v_table record;
    v_problem text;
begin
    -- A replica can be behind the WAL archive.
    return next jsonb_build_object('moment', p_moment, 'saved_at', coalesce(case when pg_is_in_recovery() then pg_last_xact_replay_timestamp() end, clock_timestamp()));
    for v_batch in
        select core.try_query('select m from core.manual_changes as m where changed_at > $1 order by changed_at', '{"part": "manual", "table": "manual_changes"}', v_since)
    loop
        v_manual := v_manual || coalesce(v_batch -> 'rows', '[]');
        return next v_batch;
    end loop;
    select b into v_noted from core.try_query(
        'select table_name from core.manual_rows where noted_at > $1 group by 1', '{"part": "manual", "table": "manual_rows"}', v_since
    ) as b;
    return query select v_noted where v_noted ? 'problem';
    v_problem := coalesce(
        (select max(b ->> 'problem') from core.try_query('select (row_key, action, fields, decided_at) from core.decisions limit 1', '{}', v_since) as b),
        (
            select 'was overwritten by hand' from jsonb_to_recordset(v_manual) as m (table_name text, operation text, changed_at timestamptz, has_keys boolean)
            where (m.table_name, m.operation) = ('decisions', 'update') and m.changed_at >= p_moment
                and (m.has_keys and v_noted -> 'rows' ? 'decisions') is not true
            limit 1
        )
    );
    return query select jsonb_build_object('part', 'decisions', 'table', 'decisions', 'problem', p)
    from coalesce(v_problem, (
        select 'does not reach back to that time'
        from core.try_query($q$select 1 from core.retentions where name = 'decisions' and $1 < now() - kept_for$q$, '{}', p_moment) as b where b ? 'rows'
    )) as p
    where p is not null;

    v_alerts := array(select jsonb_array_elements_text(b -> 'rows')::uuid from unnest(array[
        'select alert_id from core.alerts where user_id <> core.self_test_user() and coalesce(ended_at > $1, true)',
        format(v_ended_by_hand, 'alert_id', 'alerts')
    ]) as q, core.try_query(q, '{}', v_since) as b);
    v_walks := array(select jsonb_array_elements_text(b -> 'rows')::uuid from unnest(array[
        $q$select journey_id from core.watches where coalesce(ended_at > now() - interval '5 minutes', true) or created_at <= $1 and ended_at >= $1$q$,
        format(v_ended_by_hand, 'journey_id', 'watches'),
        'select journey_id from core.journeys where created_at <= $1 and ended_at >= $1',
        'select journey_id from core.alerts where alert_id = any($2) and journey_id is not null'
    ]) as q, core.try_query(q, '{}', p_moment, v_alerts) as b);

    for v_table in
        select t.step, t.table_name, t.events, t.part, t.state, t.omitted, to_regclass('core.' || t.table_name) as relation from core.carried_tables as t
        union all
        select 2, unnest('{opt_outs,late_answers}'::text[]), '{insert}', null, null, null, null order by 1, 2
    loop
        return query select core.try_query(
            format(
                $q$select d from core.decisions as d where table_name = %L and decided_at > $1 %s order by action in ('add', 'change'), decided_at$q$,
                v_table.table_name, case when v_noted -> 'rows' ? 'decisions' then format('and not core.is_overwritten(d, %L)', p_moment) end
            ),
            jsonb_build_object('part', 'decisions', 'table', v_table.table_name), v_since
        )
        where v_table.events is not null and v_problem is null;
        return query select core.try_query(
            format(
                'select %s - %L::text[] %s from %s as t where %s',
                coalesce(core.row_as_json(v_table.relation), 'null'), coalesce(v_table.omitted, '{}'),
                case when v_noted -> 'rows' ? v_table.table_name then format(v_notes, v_table.table_name, core.key_as_json(v_table.relation)) end,
                case
                    when v_table.table_name = 'journey_points' then '(select p.* from core.journeys as j, unnest(core.recent_points(j, ''infinity'', true)) as p where j.journey_id = any($3))'
                    when v_noted -> 'rows' ? v_table.table_name and v_table.table_name in ('alerts', 'watches', 'journeys')
                        then format(v_with_deleted, v_table.table_name, p_moment, coalesce((select core.same_key(v_table.relation, 'p')), 'true'))
                    else 'core.' || v_table.table_name
                end, v_table.state
            ),
            jsonb_build_object('part', v_table.part, 'table', v_table.table_name), v_since, v_alerts, v_walks
        )
        where v_table.state is not null;
    end loop;
    return query select core.try_query(
        $q$select s from (select schemaname, sequencename, last_value from pg_sequences where sequenceowner = 'saferoute_owner') as s where last_value is not null$q$,
        '{"part": "bookkeeping", "table": "sequences"}', v_since
    );
end
$$;

comment on function core.changes_since(timestamptz) is
'Returns what must outlive a restore to p_moment, for core.replay. After a header come batches, each with a "part", a "table", and either "rows" or a "problem". They contain positions, addresses and password hashes, so protect them like the database.';
