create or replace function ops.record_revocation(p_table text, p_match jsonb, p_columns text[] default null)
returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_table constant regclass := format('core.%I', p_table);
    v_user_id constant uuid := p_match ->> 'user_id';
    v_key jsonb;
    v_row jsonb;
    v_noted_at numeric;
begin
    if core.is_migrating() or v_user_id = core.self_test_user()
        or to_regclass('core.decisions') is null or to_regclass('core.manual_rows') is null
    then
        return false;
    end if;
    if p_columns is not null then
        execute format(
            'select %s, to_jsonb(t) from %s as t, jsonb_populate_record(null::%2$s, $1) as k where %s',
            core.key_as_json(v_table), v_table, (select core.same_key(v_table, 'p'))
        ) into v_key, v_row using p_match;
    end if;
    if v_row @> p_match then
        select extract(epoch from max(m.noted_at)) into v_noted_at
        from core.manual_rows as m where m.table_name = p_table and m.row_key = v_key;
        -- A repeated call records nothing new.
        perform core.store_decision(p_table, v_key, v_user_id, 'change', jsonb_object_agg(f.key, f.value))
        from jsonb_each(v_row) as f
        left join core.decisions as d on d.table_name = p_table and d.row_key = v_key
        where f.key = any(p_columns)
            and (f.value is distinct from d.fields -> f.key -> 1 or v_noted_at > (d.fields -> f.key -> 0)::numeric);
    elsif v_row is null then
        perform core.store_decision(p_table, m.row_key, v_user_id, 'remove', null)
        from core.manual_rows as m
        where (m.user_id, m.table_name, m.operation) = (v_user_id, p_table, 'delete')
            and m.row_key @> (p_match - 'user_id');
        return found;
    end if;
    return false;
end
$$;

comment on function ops.record_revocation(text, jsonb, text[]) is
'Records a revocation that may have changed nothing, because a manual statement came first. p_match has the row''s '
'key and user_id. Its p_columns count as decided, and if it was deleted by hand, it counts as removed. '
'Only then is the result true, and the caller must not raise an error, which would roll the record back.';
grant execute on function ops.record_revocation(text, jsonb, text[]) to saferoute_api;
