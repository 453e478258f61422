create or replace function core.repairing_changes(
    p_table regclass, p_copy regclass, p_noted timestamptz[], p_columns text[], p_everywhere text[], p_refills boolean
) returns setof jsonb
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_name constant text := (select c.relname from pg_catalog.pg_class as c where c.oid = p_table);
    v_same constant text := core.same_key(p_table, 'p');
    v_read constant text := '(select %s from %s as t, jsonb_populate_record(null::%2$s, s.row_key) as k where %s)';
    v_key jsonb;
    v_notes core.manual_rows [];
    v_is_deleted boolean;
    v_user_id text;
    v_noted_at timestamptz;
    v_present jsonb;
    v_earlier jsonb;
    v_right jsonb;
    v_columns text [];
begin
    for v_key, v_notes, v_is_deleted, v_user_id, v_noted_at, v_present, v_earlier in execute format(
        $q$
        with noted as (
            select m.row_key, array_agg(m) as notes, bool_or(m.operation = 'delete') as is_deleted,
                min(m.user_id::text) as user_id, min(m.noted_at) as noted_at
            from core.manual_rows as m
            where m.table_name = $1 and m.noted_at = any($2) and m.operation <> 'insert' group by m.row_key
        ), differing as (
            select %s as row_key from %s as t left join %s as k on %s
            where case when k.ctid is null then $3 else false %s end
        )
        select s.*, %s as present, %s as earlier from (select * from noted full join differing using (row_key)) as s
        $q$,
        core.key_as_json(p_table), p_copy, p_table, v_same,
        (
            select string_agg(format(' or t.%1$I::text is distinct from k.%1$I::text', c.name), '')
            from unnest(p_everywhere) as c (name)
        ),
        format(v_read, core.row_as_json(p_table), p_table, v_same),
        format(v_read, core.row_as_json(p_copy), p_copy, v_same)
    ) using v_name, p_noted, p_refills loop
        if v_present is not null then
            v_right := core.undo_updates(v_present, v_notes, v_earlier)
                || core.only_keys(v_earlier, p_everywhere);
            v_columns := array(
                select c.name from unnest(p_columns) as c (name) where v_right -> c.name <> v_present -> c.name
            );
            continue when v_columns = '{}';
            v_right := core.only_keys(v_right, v_columns);
            -- A stranger who got a contact's messages may have replied STOP.
            if v_name = 'contacts' and v_right ? 'address' then
                v_right := v_right || core.only_keys(v_earlier, '{state,answered_at,blocked_by}');
            end if;
            return next jsonb_build_object(
                'action', 'change', 'key', v_key, 'row', v_key || v_right,
                'user_id', v_present -> 'user_id'
            );
        elsif v_earlier is not null and (p_refills or v_is_deleted) then
            return next jsonb_build_object('action', 'add', 'key', v_key, 'row', v_earlier);
        elsif v_is_deleted and v_user_id is distinct from core.self_test_user()::text then
            return query select jsonb_build_object(
                'key', v_key, 'row', v_key, 'user_id', v_user_id,
                'problem', 'the deleted row is newer than the copy'
            )
            where not exists (
                select from core.decisions as d
                where (d.table_name, d.row_key, d.action) = (v_name, v_key, 'remove')
                    and d.decided_at > v_noted_at
            ) and not exists (
                select from core.erasures as e where e.user_digest = core.user_digest(v_user_id::uuid)
            );
        end if;
    end loop;
end
$$;

comment on function core.repairing_changes(regclass, regclass, timestamptz[], text[], text[], boolean) is
'Returns the changes for core.apply_changes that mend a table, each with its "key". A row that cannot be mended has a '
'"problem" instead of an "action". The arguments are those of core.repair_table.';
