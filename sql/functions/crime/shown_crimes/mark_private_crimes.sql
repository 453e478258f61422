create or replace function core.mark_private_crimes(p_load core.crime_loads) returns text[]
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set enable_nestloop = 'off' -- The statistics lack the imported rows, so the planner may expect one row.
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
declare
    v_lines bigint[];
    v_headings text;
    v_marked bigint;
begin
    select array_agg(r.line_number), string_agg(distinct left(r.heading, 60), ', ') into v_lines, v_headings
    from core.private_rows(p_load) as r;
    if v_lines is null then
        return '{}';
    end if;
    -- All rows of an incident have its place and time. Their source_ids differ only in the running number.
    with incidents as materialized (
        select distinct c.source, rtrim(c.source_id, '0123456789') as stem
        from core.crime_candidates as c
        inner join unnest(v_lines) as l (line_number) on l.line_number = c.line_number
    )

    update core.crime_candidates as c set published_category = c.published_category || core.private_mark()
    from incidents as i
    where c.action = 'loaded' and c.source = i.source and rtrim(c.source_id, '0123456789') = i.stem;
    get diagnostics v_marked = row_count;
    return array(select format(
        '%s crimes are not shown exactly by default, because these columns speak of private life: %s',
        v_marked, v_headings
    ) where v_marked > 0);
end
$$;

comment on function core.mark_private_crimes(core.crime_loads) is
'Appends core.private_mark to the names in core.crime_candidates of all incidents that have one of core.private_rows. '
'Returns notes for the operator.';
