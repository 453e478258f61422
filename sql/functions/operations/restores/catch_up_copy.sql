create or replace function core.catch_up_copy(p_name text, p_copy regclass, p_known regclass, p_noted timestamptz[])
returns setof jsonb
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_since constant timestamptz := (select min(n.at) from unnest(p_noted) as n (at));
    v_changes jsonb [];
begin
    for v_changes in execute format($q$
        select array_agg(n.change) from (
            select c.change, row_number() over (order by d.action in ('add', 'change'), d.decided_at) / 1000 as batch
            from core.decisions as d left join %s as k using (table_name, row_key),
                core.decided_change(to_jsonb(d), to_jsonb(k)) as c (change)
            where d.table_name = $1 and c.change is not null and not core.is_overwritten(d, $2)
        ) as n group by n.batch order by n.batch
    $q$, p_known) using p_name, v_since loop
        return query select core.apply_changes(p_copy, v_changes);
    end loop;
    return query select core.apply_changes(p_copy, array(
        select jsonb_build_object('action', 'add', 'row', core.undo_updates(d.deleted_row, array(
            select m from core.manual_rows as m
            where (m.table_name, m.row_key) = (p_name, d.row_key) and m.noted_at = any(p_noted)
        )))
        from core.deleted_rows(p_name, v_since) as d
    ));
end
$$;

comment on function core.catch_up_copy(text, regclass, regclass, timestamptz[]) is
'Applies later decisions and core.deleted_rows to p_copy, a scratch table with earlier rows of the table p_name. '
'p_known has core.decisions of that time, and p_noted the times of the manual statements since. Returns the failures.';
