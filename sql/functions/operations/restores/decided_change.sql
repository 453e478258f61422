create or replace function core.decided_change(p_decision jsonb, p_known jsonb) returns jsonb
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select jsonb_build_object(
    'action', p_decision -> 'action',
    'user_id', p_decision -> 'user_id',
    'row', (p_decision -> 'row_key') || coalesce(jsonb_object_agg(f.key, f.value -> 1), '{}'),
    'skip', jsonb_agg(f.key) filter (where f.value = p_known #> array['fields', f.key])
)
from jsonb_each(p_decision -> 'fields') as f
-- A database from before the record began gets a later "keep_only" of its own when it is migrated.
having p_known is null or case p_decision ->> 'action'
    when 'keep_only' then (p_decision ->> 'decided_at')::timestamptz < (p_known ->> 'decided_at')::timestamptz
    else (p_decision ->> 'decided_at')::timestamptz > (p_known ->> 'decided_at')::timestamptz
end
$$;

comment on function core.decided_change(jsonb, jsonb) is
'Turns a row of core.decisions into a change for core.apply_changes. p_known is the same row as it was at the restored time. Returns null if nothing has been decided since.';
