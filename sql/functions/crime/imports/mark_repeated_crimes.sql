create or replace function core.mark_repeated_crimes(p_load core.crime_loads) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set enable_nestloop = 'off' -- The statistics lack the imported rows, so the planner may expect one row.
set enable_mergejoin = 'off'
set work_mem = '64MB'
as $$
declare
    v_marked bigint;
begin
    -- Few ids occur twice in most files, so only their rows are sorted.
    with shared_ids as materialized (
        select distinct rtrim(c.source_id, '0123456789') as stem
        from core.crime_candidates as c
        where c.action = 'loaded' and c.source_id not like '%#1'
    ),
    repeats as materialized (
        select n.line_number
        from (
            select c.line_number, row_number() over (
                partition by c.source, core.incident_of(c) collate "C" order by length(c.source_id), c.source_id
            ) as nth
            from core.crime_candidates as c
            inner join shared_ids as i on i.stem = rtrim(c.source_id, '0123456789')
            where c.action = 'loaded'
        ) as n
        where n.nth > 1
    )
    update core.crime_candidates as c set action = 'rejected', reason = 'repeat'
    from repeats as r
    where r.line_number = c.line_number;
    get diagnostics v_marked = row_count;
    update core.crime_files as f set notes = f.notes || format(
        '%s rows repeat the %s, time, place and kind of another, as in a list of victims. Each of these crimes counts once',
        v_marked, p_load.header[(p_load.columns ->> 'id')::integer]
    )
    where v_marked > 0 and f.city_id = p_load.city_id and f.file_digest = p_load.file_digest;
end
$$;

comment on function core.mark_repeated_crimes(core.crime_loads) is
'Marks the further rows of each incident (core.incident_of) in core.crime_candidates for core.leave_out_rows.';
