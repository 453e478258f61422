create or replace function core.match_crimes() returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
-- Force hash joins. Statistics do not yet include the imported rows, so the planner may expect one row and choose a
-- quadratic join. Nested loops took 9 minutes for 45,808 rows, and a merge join on source alone never finished.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
declare
    v_few constant record := core.few_candidate_keys();
begin
    with keys as materialized (
        select k.source, k.source_id, k.occurred_at, k.cell
        from core.crime_key as k
        where (v_few.ids is null or k.source = any(v_few.sources) and k.source_id = any(v_few.ids))
            and exists (select from core.crime_candidates as c where c.source = k.source and c.source_id = k.source_id and c.action = 'loaded')
    ),
    stored as materialized (
        select * from core.crimes_in_cells(array(select cell from keys), array(select occurred_at from keys))
    )
    update core.crime_candidates as c set
        stood_at = d.occurred_at,
        stood_in = d.cell,
        action = case
            when (d.occurred_at, d.cell, d.time_precision, d.category, d.published_category)
                = (c.occurred_at, c.cell, c.time_precision, c.category, c.published_category)
                and st_x(d.geom) = st_x(c.geom) and st_y(d.geom) = st_y(c.geom) then 'unchanged'
            else 'replaced'
        end
    from stored as d
    inner join keys as k on k.source = d.source and k.source_id = d.source_id and k.occurred_at = d.occurred_at and k.cell = d.cell
    where c.action = 'loaded' and d.source = c.source and d.source_id = c.source_id;
end
$$;

comment on function core.match_crimes() is
'Compares core.crime_candidates with core.crime_data. Marks each row as new, replaced or unchanged.';
