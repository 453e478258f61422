create or replace function core.repair_table(
    p_table regclass, p_copy regclass, p_known regclass, p_erased text[], p_columns text[], out brought_back bigint, out corrected bigint, out refused bigint, out problem text
)
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_name constant text := (select c.relname from pg_catalog.pg_class as c where c.oid = p_table);
    v_key constant text := core.same_key(p_table, 'p');
    v_column text;
    v_changes jsonb [];
    v_failed jsonb [] := '{}';
    v_others text [];
    v_differs text;
begin
    perform set_config('saferoute.records', 'off', true);
    for v_changes in execute format($q$
        select array_agg(n.change) from (
            select c.change, row_number() over (order by d.action in ('add', 'change'), d.decided_at) / 1000 as batch
            from core.decisions as d left join %s as k using (table_name, row_key), core.decided_change(to_jsonb(d), to_jsonb(k)) as c (change)
            where d.table_name = $1 and c.change is not null
        ) as n group by n.batch order by n.batch
    $q$, p_known) using v_name loop
        v_failed := v_failed || array(select core.apply_changes(p_copy, v_changes));
    end loop;
    for v_column in
        select a.attname from pg_catalog.pg_attribute as a
        where a.attrelid = p_table and v_name not in ('deleted_accounts', 'removed_journeys') and a.attname ~ '(user|caller|walker|recipient|journey)_id$'
    loop
        execute format(case v_column
            when 'journey_id' then 'delete from %s where %I in (select r.journey_id from core.removed_journeys as r where $2 <> ''alerts'')'
            when 'contact_user_id' then 'update %s set %2$I = null where core.user_digest(%2$I) = any($1)'
            else 'delete from %s where core.user_digest(%I) = any($1)'
        end, p_copy, v_column) using p_erased, v_name;
    end loop;

    -- A stranger who got a contact's messages may have replied STOP.
    p_columns := p_columns || case when v_name = 'contacts' and 'address' = any(p_columns) then '{state,answered_at,blocked_by}'::text[] end;
    select
        array_agg(a.attname) filter (where a.attname <> all(p_columns)),
        string_agg(format(' or t.%1$I::text is distinct from k.%1$I::text', a.attname), '') filter (where a.attname = any(p_columns))
    into v_others, v_differs
    from pg_catalog.pg_attribute as a
    where a.attrelid = p_table and a.attnum > 0;
    brought_back := 0;
    corrected := 0;
    for v_changes in execute format($q$
        select array_agg(n.change) from (
            select jsonb_build_object('action', case when k.ctid is null then 'add' else 'change' end, 'row', %s, 'skip', $1) as change,
                row_number() over () / 1000 as batch
            from %s as t left join %s as k on %s
            where k.ctid is null %s
        ) as n group by n.batch
    $q$, core.row_as_json(p_copy), p_copy, p_table, v_key, v_differs) using v_others loop
        v_failed := v_failed || array(select core.apply_changes(p_table, v_changes));
        select brought_back + count(*) filter (where c ->> 'action' = 'add'), corrected + count(*) filter (where c ->> 'action' = 'change')
        into brought_back, corrected
        from unnest(v_changes) as c;
    end loop;
    select
        brought_back - count(*) filter (where (f ->> 'table', f ->> 'action') = (p_table::text, 'add')),
        corrected - count(*) filter (where (f ->> 'table', f ->> 'action') = (p_table::text, 'change')), count(*), min(f ->> 'problem')
    into brought_back, corrected, refused, problem
    from unnest(v_failed) as f;
    perform core.apply_opt_outs() where v_name = 'contacts';
    perform set_config('saferoute.records', '', true);
end
$$;

comment on function core.repair_table(regclass, regclass, regclass, text[], text[]) is
'Brings back the rows that p_table lacks, and corrects p_columns in the others. p_copy is a scratch table with its rows of an earlier time, and p_known one with core.decisions of that time. Later decisions are first applied to p_copy, and the people whose digests are in p_erased are removed from it.';
