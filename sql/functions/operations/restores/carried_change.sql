create or replace function core.carried_change(p_row jsonb, p_damaged text[]) returns jsonb
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select jsonb_build_object(
    'action', 'add',
    'row', core.undo_updates(p_row - 'manual rows', array_agg(n)),
    'skip', case when '' = any(p_damaged) then array(select jsonb_object_keys(p_row)) else p_damaged end
)
from jsonb_populate_recordset(null::core.manual_rows, nullif(p_row -> 'manual rows', 'null')) as n
-- A statement stays if the restored database has had it too, before the moment or as the same migration.
where not exists (select from core.manual_rows as k where k.noted_at = n.noted_at)
    and not exists (select from core.migrations as m where m.checksum = n.migration)
having bool_or(n.operation = 'insert') is not true
$$;

comment on function core.carried_change(jsonb, text[]) is
'Turns a row of core.changes_since into a change for core.apply_changes, or into null if its key was made by hand. '
'p_damaged names the columns that were updated in unknown rows, and an empty name stands for all.';
