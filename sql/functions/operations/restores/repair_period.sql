create or replace function core.repair_period(
    p_parent regclass, p_period regclass, p_copy regclass, p_erased text[], p_imported text[], p_columns text[],
    p_writes boolean, out brought_back bigint, out corrected bigint, out refusals text[]
)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_is_crimes constant boolean := p_parent = to_regclass('core.crime_data');
    v_same constant text := core.same_key(p_parent, 'p');
    v_insert constant text := format(
        'insert into %s (%s) overriding system value select %2$s from %s',
        p_period, core.writable_columns(p_copy), p_copy
    );
    v_settings text;
    v_differs text;
    v_place tid;
    v_row jsonb;
    v_count bigint;
begin
    select 0, 0, '{}'::text[] into brought_back, corrected, refusals;
    perform core.leave_out_erased(p_parent, p_copy, p_erased);
    if v_is_crimes then
        perform pg_advisory_xact_lock(hashtext('saferoute import'));
        execute format('delete from %s as d where d.source = any($1) and not exists (
            select from core.crime_key as k
            where (k.source, k.source_id, k.occurred_at, k.cell) = (d.source, d.source_id, d.occurred_at, d.cell)
        )', p_copy) using p_imported;
    end if;
    select
        string_agg(format('%1$I = k.%1$I', c.name), ', '),
        string_agg(format('t.%1$I::text is distinct from k.%1$I::text', c.name), ' or ')
    into v_settings, v_differs from unnest(p_columns) as c (name);

    if not p_writes then
        execute format(
            'select count(*) - count(t.cell), count(t.cell) filter (where %s) from %s as k left join %s as t on %s',
            coalesce(v_differs, 'false'), p_copy, coalesce(p_period::text, format('(table %s limit 0)', p_copy)), v_same
        ) into brought_back, corrected;
        return;
    elsif v_settings is not null then
        execute format(
            'update %s as t set %s from %s as k where %s and (%s)', p_period, v_settings, p_copy, v_same, v_differs
        );
        get diagnostics corrected = row_count;
    end if;
    begin
        -- After a drop no row exists, and an insert that expects no conflict is much faster.
        begin
            execute v_insert;
        exception when unique_violation then
            execute v_insert || ' on conflict do nothing';
        end;
        get diagnostics brought_back = row_count;
    exception when integrity_constraint_violation then
        for v_place, v_row in execute format('select t.ctid, %s from %s as t', core.row_as_json(p_copy), p_copy) loop
            begin
                execute v_insert || ' where ctid = $1 on conflict do nothing' using v_place;
                get diagnostics v_count = row_count;
                brought_back := brought_back + v_count;
            exception when integrity_constraint_violation then
                refusals := array_append(
                    refusals,
                    core.describe_refusal(p_parent, jsonb_build_object('row', v_row, 'problem', sqlerrm))
                );
            end;
        end loop;
    end;
    -- A drop fires no trigger, so the risk may or may not still count these crimes. Force a full refresh of the risk.
    if v_is_crimes and brought_back + corrected > 0 then
        update core.city_risk set absent_periods = '{-infinity}';
    end if;
end
$$;

comment on function core.repair_period(regclass, regclass, regclass, text[], text[], text[], boolean) is
'Adds the rows of the scratch table p_copy that a period of p_parent lacks, and corrects p_columns in the others. It '
'leaves out erased people, deleted walks, and the crimes that a source in p_imported has withdrawn. Without p_writes '
'it only counts, and p_period may be null.';
