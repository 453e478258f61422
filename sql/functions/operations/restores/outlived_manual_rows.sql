create or replace function core.outlived_manual_rows() returns setof tid
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_table record;
begin
    for v_table in
        select t.table_name, r.relation, k.same_key, case
            when t.table_name in ('alerts', 'alert_deliveries', 'alert_events') then 't.user_id is null' else 'false'
        end as is_anonymous
        from core.carried_tables as t, to_regclass('core.' || t.table_name) as r (relation),
            core.same_key(r.relation, 'p') as k (same_key)
        where t.state is not null and exists (select from core.manual_rows as m where m.table_name = t.table_name)
    loop
        return query execute format($q$
            select m.ctid from core.manual_rows as m
            cross join jsonb_populate_record(null::%1$s, m.row_key) as k
            left join %1$s as t on %2$s
            where m.table_name = $1 and m.operation = 'update' and (
                t.ctid is null or %3$s and m.user_id is not null and not exists (
                    select from core.manual_rows as o
                    where (o.table_name, o.row_key) = ($1, m.row_key) and o.fields ? 'user_id'
                )
            )
        $q$, v_table.relation, v_table.same_key, v_table.is_anonymous) using v_table.table_name;
    end loop;
    return query select m.ctid from core.manual_rows as m
    inner join ops.retentions as r on r.name = case m.table_name when 'alerts' then 'alerts' else 'walks' end
    where m.deleted_row is not null and m.noted_at < ops.believed_now() - r.kept_for;
end
$$;

comment on function core.outlived_manual_rows() is
'Finds the overwritten values in core.manual_rows whose own row is gone or has been anonymised by the platform, and '
'the deleted rows that would have expired by now.';
