create or replace function ops.tg_carried__note() returns trigger
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
set jit = off
-- Values are later compared as JSON, so their form must not depend on the session.
set timezone = 'UTC'
set intervalstyle = 'postgres'
set bytea_output = 'hex'
set extra_float_digits = 1
as $$
declare
    v_is_empty boolean;
    v_key text;
    v_rows text;
    v_migration text;
begin
    if tg_nargs > 0 then
        execute 'select not exists (table old_rows)' into v_is_empty;
        if v_is_empty then
            return null;
        end if;
        v_key := core.key_as_json(tg_relid);
        v_rows := format('select %s as row_key, %s as fields from', v_key, core.row_as_json(tg_relid));
    elsif tg_table_name in ('alerts', 'watches', 'journeys') and to_regclass('core.manual_rows') is not null then
        -- Before a truncation, save the open rows as a deletion does.
        execute format($q$
            insert into core.manual_rows (table_name, row_key, noted_at, user_id, operation, deleted_row)
            select $1, %s, $2, t.user_id, 'delete', %s from %s as t where t.ended_at is null
        $q$, core.key_as_json(tg_relid), core.row_as_json(tg_relid), tg_relid::regclass)
        using tg_table_name, clock_timestamp();
    end if;
    -- A migration keeps the decisions in step with their tables, which does not damage them.
    if to_regclass('core.manual_changes') is null or (core.is_migrating() and tg_table_name = 'decisions') then
        return null;
    elsif v_key is null or to_regclass('core.manual_rows') is null then
        insert into core.manual_changes (table_name, operation, is_migration)
        values (tg_table_name, lower(tg_op), core.is_migrating())
        on conflict do nothing;
        return null;
    elsif core.is_migrating() then
        select m.checksum into v_migration from core.migrations as m
        where m.finished_at is null order by m.began_at desc limit 1;
    end if;
    execute format($q$
        with noted as (
            insert into core.manual_rows (
                table_name, row_key, noted_at, user_id, operation, fields, migration, deleted_row
            )
            select
                $1, row_key, $2, (coalesce(o.fields, n.fields) ->> 'user_id')::uuid,
                case when n.fields is null then 'delete' when o.fields is null then 'insert' else 'update' end,
                (
                    select jsonb_object_agg(f.key, case when $3 then jsonb_build_array(o.fields -> f.key, f.value) end)
                    from jsonb_each(n.fields) as f where f.value <> o.fields -> f.key
                ), $4, case when $5 = 'delete' and o.fields -> 'ended_at' = 'null' then o.fields end
            from (%1$s old_rows as t offset 0) as o full join (%1$s %2$s offset 0) as n using (row_key)
            where o.fields is distinct from n.fields
            returning fields
        )
        insert into core.manual_changes (table_name, operation, column_name, has_keys, is_migration)
        select distinct $1, $5, jsonb_object_keys(coalesce(fields, '{"": null}')), true, core.is_migrating() from noted
        on conflict do nothing
    $q$, v_rows, case tg_op when 'UPDATE' then 'new_rows as t' else 'old_rows as t where false' end)
    using tg_table_name, clock_timestamp(), tg_argv[0] = 'values', v_migration, lower(tg_op);
    return null;
end
$$;

comment on function ops.tg_carried__note() is
'Notes a manual statement in core.manual_changes. With the argument "keys" it also notes the statement''s rows in '
'core.manual_rows, and with "values" their old and new values too.';
