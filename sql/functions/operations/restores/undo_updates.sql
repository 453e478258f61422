create or replace function core.undo_updates(p_row jsonb, p_notes core.manual_rows[], p_earlier jsonb default null)
returns jsonb
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_change record;
begin
    for v_change in
        select f.key, f.value, (d.fields #>> array[f.key, '0'])::numeric > extract(epoch from n.noted_at) as is_decided
        from unnest(p_notes) as n
        cross join jsonb_each(n.fields) as f
        left join core.decisions as d on d.table_name = n.table_name and d.row_key = n.row_key
        order by n.noted_at desc
    loop
        if v_change.value = 'null' and p_earlier ? v_change.key then
            p_row := p_row || jsonb_build_object(v_change.key, p_earlier -> v_change.key);
        elsif p_row -> v_change.key = v_change.value -> 1 and v_change.is_decided is not true then
            p_row := p_row || jsonb_build_object(v_change.key, v_change.value -> 0);
        end if;
    end loop;
    return p_row;
end
$$;

comment on function core.undo_updates(jsonb, core.manual_rows[], jsonb) is
'Returns a row without the manual updates in p_notes. A column stays as it is if the platform has since changed it, '
'or a person has confirmed it. A note without values takes them from p_earlier, which must include later decisions.';
