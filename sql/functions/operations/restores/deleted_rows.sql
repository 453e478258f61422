create or replace function core.deleted_rows(p_table text, p_since timestamptz) returns setof core.manual_rows
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select distinct on (m.row_key) m.* from core.manual_rows as m
where m.table_name = p_table and m.noted_at >= p_since and m.deleted_row is not null
order by m.row_key asc, m.noted_at desc
$$;

comment on function core.deleted_rows(text, timestamptz) is
'Returns the last note of each open alert, watch or walk that was deleted by hand since that time.';
