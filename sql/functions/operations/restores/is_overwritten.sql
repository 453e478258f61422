create or replace function core.is_overwritten(p_decision core.decisions, p_since timestamptz) returns boolean
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select exists(
    select from core.manual_rows as m
    where m.table_name = 'decisions' and m.operation <> 'delete' and m.noted_at >= p_since
        and m.row_key = jsonb_build_object('table_name', p_decision.table_name, 'row_key', p_decision.row_key)
)
$$;

comment on function core.is_overwritten(core.decisions, timestamptz) is
'Returns whether a decision has been updated by hand since that time, and so cannot be trusted.';
