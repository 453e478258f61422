create or replace function core.repair_table(
    p_table regclass, p_copy regclass, p_known regclass, p_erased text[],
    p_noted timestamptz[], p_columns text[], p_everywhere text[], p_refills boolean,
    out brought_back bigint, out corrected bigint, out refusals text[]
)
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
-- Rows must have the same JSON form as in ops.tg_carried__note.
set timezone = 'UTC'
set intervalstyle = 'postgres'
set bytea_output = 'hex'
set extra_float_digits = 1
as $$
declare
    v_name constant text := (select c.relname from pg_catalog.pg_class as c where c.oid = p_table);
    v_changes jsonb [];
    v_lost jsonb [];
    v_refused jsonb [] := '{}';
    v_failed jsonb [];
begin
    perform set_config('saferoute.records', 'off', true);
    v_failed := array(select core.catch_up_copy(v_name, p_copy, p_known, p_noted));
    perform core.leave_out_erased(p_table, p_copy, p_erased);
    brought_back := 0;
    corrected := 0;
    for v_changes, v_lost in
        select
            array_agg(c.change) filter (where c.change ? 'action'),
            array_agg(c.change) filter (where c.change ? 'problem')
        from core.repairing_changes(p_table, p_copy, p_noted, p_columns, p_everywhere, p_refills)
            with ordinality as c (change, n)
        group by c.n / 1000
    loop
        v_failed := v_failed || v_lost;
        v_refused := v_refused || array(select core.apply_changes(p_table, v_changes));
        select
            brought_back + count(*) filter (where c.change ->> 'action' = 'add'),
            corrected + count(*) filter (where c.change ->> 'action' = 'change')
        into brought_back, corrected from unnest(v_changes) as c (change);
    end loop;
    -- A row may have needed an address that a later change has freed.
    select
        brought_back - count(*) filter (where f.change ->> 'action' = 'add'),
        corrected - count(*) filter (where f.change ->> 'action' = 'change'), v_failed || array_agg(f.change)
    into brought_back, corrected, v_failed
    from unnest(v_refused) as r (change), core.apply_changes(p_table, array[r.change]) as f (change);
    v_failed := v_failed || array(select core.lost_alarms(v_name) where p_refills);
    refusals := array(select core.describe_refusal(p_table, f.change) from unnest(v_failed) as f (change));

    -- Forget what is mended. Otherwise a second repair or a restore would undo a later change to the same value.
    update core.manual_rows as m set fields = m.fields - p_columns, operation = 'update'
    where m.table_name = v_name and m.noted_at = any(p_noted) and m.operation <> 'insert'
        and not exists (select from unnest(v_failed) as f (change) where f.change -> 'key' = m.row_key);
    delete from core.manual_rows as m
    where m.table_name = v_name and m.operation = 'update' and coalesce(m.fields, '{}') = '{}';
    perform core.apply_opt_outs() where v_name = 'contacts';
    perform set_config('saferoute.records', '', true);
end
$$;

comment on function core.repair_table(regclass, regclass, regclass, text[], timestamptz[], text[], text[], boolean) is
'Undoes the deletions, and the updates of p_columns, that core.manual_rows noted at the times p_noted. For damage '
'without such notes, p_everywhere names the columns to correct in all rows, and p_refills brings back all missing '
'rows. p_copy is a scratch table with the rows of an earlier time, and p_known one with core.decisions of that time. '
'Later decisions stay, and the people whose digests are in p_erased do not come back.';
