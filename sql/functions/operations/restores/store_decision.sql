create or replace function core.store_decision(
    p_table text, p_key jsonb, p_user_id uuid, p_action text, p_values jsonb
) returns void
language plpgsql volatile parallel unsafe security invoker
as $$
declare
    v_now constant timestamptz := clock_timestamp();
begin
    insert into core.decisions as d (table_name, row_key, user_id, action, decided_at, fields)
    select
        p_table, p_key, p_user_id, p_action, v_now,
        coalesce(jsonb_object_agg(f.key, jsonb_build_array(extract(epoch from v_now), f.value)), '{}')
    from jsonb_each(p_values) as f
    having p_values is not null or p_action = 'remove'
    on conflict (table_name, row_key) do update set
        user_id = excluded.user_id,
        action = case when (d.action, excluded.action) = ('add', 'change') then 'add' else excluded.action end,
        fields = case when excluded.action = 'change' then d.fields || excluded.fields else excluded.fields end,
        -- After a failover, the clock can be behind the last decision.
        decided_at = greatest(excluded.decided_at, d.decided_at + interval '1 microsecond');
end
$$;

comment on function core.store_decision(text, jsonb, uuid, text, jsonb) is
'Merges a decision into the record of its row in core.decisions. A change without values is ignored.';
